#pragma once
#include <span>
#include <string>
#include <vector>

#include "web/views/scene/paint/paint.h"

namespace netsplit {

/// Tells about what the pointer is on, beside it.
void paint_tip(const Picture& picture);
/// Which hue is which message kind: a row along the lower edge, this high; 0 when there is no room for it.
float legend_height(const StageContext& context, float width);
void paint_legend(const Picture& picture, diagram::Canvas& canvas);

struct LegendEntry {
  ImU32 colour = 0;
  std::string text;
};
/// There are more kinds of messages than hues. Kinds that share a hue get one entry, which names them all.
std::vector<LegendEntry> merged_by_colour(std::span<const LegendEntry> entries);

}  // namespace netsplit
