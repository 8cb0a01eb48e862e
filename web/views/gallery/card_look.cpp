#include "web/views/gallery/card_look.h"

#include <algorithm>

namespace netsplit::card_look {

float draw_lines(ImFont* font, ImVec2 at, ImVec2 size, ImU32 ink, std::string_view text, float step) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const auto lines = wrapped_lines(font, size.x, text);
  const std::size_t shown = std::min(lines.size(), static_cast<std::size_t>(std::max(0.0f, size.y / step)));
  for (std::size_t i = 0; i < shown; ++i) {
    const auto begin = static_cast<std::size_t>(lines[i].data() - text.data());
    const bool rest = i + 1 == shown && lines.size() > shown;
    const ImVec2 line{at.x, at.y + step * static_cast<float>(i)};
    if (rest)
      draw_text_cut(out, font, line, size.x, ink, text.substr(begin));
    else
      draw_text(out, font, line, ink, lines[i]);
  }
  return step * static_cast<float>(shown);
}

void draw_waiting(const PanelContext& context, ImVec2 min, ImVec2 max) {
  const ImVec2 middle{(min.x + max.x) / 2, (min.y + max.y) / 2};
  for (const float x : {-22.0f, 0.0f, 22.0f})
    ImGui::GetWindowDrawList()->AddCircleFilled({middle.x + x, middle.y}, 4, context.colours().hairline);
}

void go_on_below(ImVec2 at) {
  ImGui::SetCursorScreenPos(at);
  ImGui::Dummy({0, 0});
  ImGui::SetCursorScreenPos(at);
}

const ButtonLook& ButtonFlow::place(const ButtonLook& look) {
  constexpr float kBetween = 8;
  const float width = button_width(ui_, look);
  if (next_.x > left_ && next_.x + width > left_ + width_)
    next_ = {left_, next_.y + button_height(ui_, look) + kBetween};
  ImGui::SetCursorScreenPos(next_);
  next_.x += width + kBetween;
  return look;
}

}  // namespace netsplit::card_look
