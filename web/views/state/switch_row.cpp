#include "web/views/state/switch_row.h"

#include <algorithm>

namespace netsplit {
namespace {

constexpr float kMargin = 16;
constexpr float kHeight = 28;

}  // namespace

SwitchRow::SwitchRow(const PanelContext& context, std::string_view word, float left) : context_(context), left_(left) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  draw_text(*ImGui::GetWindowDrawList(), context.fonts().regular14,
            {at.x + kMargin, at.y + (context.ui.pressable(kHeight) - 18) / 2}, context.colours().muted, word);
}

bool SwitchRow::add(const std::string& id, const ButtonLook& look) {
  const float right = ImGui::GetWindowPos().x + ImGui::GetWindowWidth() - kMargin;
  ButtonLook fitted = look;
  fitted.width = std::min(button_width(context_.ui, look), right - ImGui::GetWindowPos().x - left_);
  if (!first_ && ImGui::GetItemRectMax().x + 4 + fitted.width < right)
    ImGui::SameLine(0, 4);
  else
    ImGui::SetCursorPosX(left_);
  first_ = false;
  return button(context_.ui, id, fitted);
}

bool SwitchRow::add(const std::string& id, std::string_view label, bool chosen, std::string_view tip) {
  return add(
      id, {.label = label, .tip = tip, .kind = ButtonKind::quiet, .toggle = true, .chosen = chosen, .height = kHeight});
}

}  // namespace netsplit
