#pragma once
#include <string_view>

#include "web/views/common/panel.h"

// What all parts of the gallery are drawn with.
namespace netsplit::card_look {

inline constexpr float kGap = 14;
inline constexpr float kInset = 14;
inline constexpr float kCorner = 8;
inline constexpr float kLine = 20;  ///< line height of the size 14 font

/// Draws as many lines, `step` apart, as fit into `size`, and truncates the last if there are more. Returns their height.
float draw_lines(ImFont* font, ImVec2 at, ImVec2 size, ImU32 ink, std::string_view text, float step);
/// A thin bar, of which `share` is filled with `ink`.
void draw_bar(const PanelContext& context, ImVec2 at, float width, float share, ImU32 ink);
/// Three dots in the place of a picture that is not ready.
void draw_waiting(const PanelContext& context, ImVec2 min, ImVec2 max);
/// Ends a part of the gallery that was placed by hand.
void go_on_below(ImVec2 at);

}  // namespace netsplit::card_look
