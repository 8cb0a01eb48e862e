#pragma once
#include <vector>

#include "web/base/geometry.h"
#include "web/base/widgets/widgets.h"
#include "web/model/run/chain_mark.h"
#include "web/views/diagram/canvas.h"

// How the chain of an explanation looks, on the stage and among the parts alike. Words, icons, widths and dashes tell a cause from a
// suspect, so colour is never the only sign.
namespace netsplit {

inline constexpr float kChainLineWidth = 3.5f;
/// Of the pale band under a line of the chain.
inline constexpr float kChainBandWidth = 13;

/// Of the lines, and of the frame around the chain's end.
ImU32 chain_ink(const Theme& theme, const ChainMark& mark);
ImU32 chain_band_ink(const Theme& theme, const ChainMark& mark);

/// Frames a node that has this tag. With a `corner` of half its size, the frame is a ring.
void paint_chain_frame(const Theme& theme, diagram::Canvas& canvas, ChainMark::Tag::Is is, const Box& box,
                       float corner);
/// Adds a line of the chain to what words should not cover.
void keep_chain_line_clear(const Curve& line, std::vector<Box>& taken);
/// Writes the tag near the frame `anchor`, where it covers least of `taken`, and adds it to that.
void paint_chain_tag(const Ui& ui, diagram::Canvas& canvas, const ChainMark::Tag& tag, const Box& anchor, float corner,
                     std::vector<Box>& taken);

}  // namespace netsplit
