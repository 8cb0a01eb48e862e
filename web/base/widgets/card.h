#pragma once
#include "imgui_internal.h"
#include "web/base/widgets/theme.h"

namespace netsplit {

inline constexpr float kCardPadding = 12;

/// A quiet fill behind what `content` draws.
template <class Content>
void card(ImU32 fill, Content content) {
  ImGuiWindow* window = ImGui::GetCurrentWindow();
  ImDrawList& out = *window->DrawList;
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const float right = min.x + ImGui::GetContentRegionAvail().x;
  const float edge = window->ContentRegionRect.Max.x;
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2(8, 6));
  out.ChannelsSplit(2);
  out.ChannelsSetCurrent(1);
  window->ContentRegionRect.Max.x = right - kCardPadding;
  ImGui::Indent(kCardPadding);
  ImGui::SetCursorScreenPos({min.x + kCardPadding, min.y + kCardPadding - 2});
  content();
  const float bottom = ImGui::GetCursorScreenPos().y - 6 + kCardPadding - 2;
  ImGui::Unindent(kCardPadding);
  window->ContentRegionRect.Max.x = edge;
  out.ChannelsSetCurrent(0);
  out.AddRectFilled(min, {right, bottom}, fill, Theme::kCorner);
  out.ChannelsMerge();
  ImGui::PopStyleVar();
  ImGui::SetCursorScreenPos(min);
  ImGui::Dummy({right - min.x, bottom - min.y});
}

}  // namespace netsplit
