#pragma once
#include <string_view>

#include "web/views/common/panel.h"

// What all parts of the gallery are drawn with.
namespace netsplit::card_look {

inline constexpr float kGap = 20;
inline constexpr float kInset = 14;
inline constexpr float kCorner = 8;
inline constexpr float kLine = 20;  ///< line height of the size 14 font

/// Draws as many lines, `step` apart, as fit into `size`, and truncates the last if there are more. Returns their height.
float draw_lines(ImFont* font, ImVec2 at, ImVec2 size, ImU32 ink, std::string_view text, float step);
/// Three dots in the place of a picture that is not ready.
void draw_waiting(const PanelContext& context, ImVec2 min, ImVec2 max);
/// Ends a part of the gallery that was placed by hand.
void go_on_below(ImVec2 at);

/// Puts buttons side by side from the cursor on, and begins a new line where one would pass `width`.
class ButtonFlow {
 public:
  ButtonFlow(const PanelContext& context, float width)
      : ui_(context.ui), left_(ImGui::GetCursorScreenPos().x), width_(width), next_(ImGui::GetCursorScreenPos()) {}
  /// Moves the cursor to the button's place.
  const ButtonLook& place(const ButtonLook& look);

 private:
  const Ui& ui_;
  float left_;
  float width_;
  ImVec2 next_;
};

}  // namespace netsplit::card_look
