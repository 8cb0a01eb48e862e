// The scrolling text of a lesson or an incident.
#include <cmath>

#include "icons.h"
#include "imgui_internal.h"
#include "web/views/panels/lesson_parts.h"

namespace netsplit::lesson_parts {
namespace {

/// Marks content that continues below the edge, since a scroll bar is easily missed. A press on the mark scrolls.
void draw_more_below(const PanelContext& context) {
  constexpr float kStrip = 12;
  constexpr float kSlack = 10;
  if (ImGui::GetScrollY() >= ImGui::GetScrollMaxY() - 4) return;
  const ImRect inner = ImGui::GetCurrentWindow()->InnerRect;
  const ImU32 fill = context.colours().surface;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  // The mark has a strip of its own, so that it stands on no word.
  out.AddRectFilled({inner.Min.x, inner.Max.y - kStrip}, inner.Max, fill);
  const ImVec2 centre{inner.GetCenter().x, inner.Max.y - kStrip / 2};
  const ImRect pill{{centre.x - 18, centre.y - kStrip / 2}, {centre.x + 18, centre.y + kStrip / 2}};
  context.ui.log.add("lesson.more", pill.Min, pill.Max);
  const ImGuiIO& io = ImGui::GetIO();
  const bool tapped = ImGui::IsMouseReleased(0) && io.MouseDragMaxDistanceSqr[0] < kSlack * kSlack;
  ImRect target = pill;
  target.Expand(kSlack);
  if (tapped && target.Contains(io.MouseClickedPos[0]) &&
      ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem))
    ImGui::SetScrollY(ImGui::GetScrollY() + inner.GetHeight() - 2 * kStrip);
  out.AddRectFilled(pill.Min, pill.Max, context.colours().pressed, 9);
  draw_icon(out, context.fonts().icon16, centre, context.colours().text, ICON_CHEVRON_DOWN);
}

}  // namespace

void begin_scrolling(const PanelContext& context, const char* id, float height, bool to_top) {
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(0, 0));
  if (to_top) ImGui::SetNextWindowScroll({0, 0});
  ImGui::BeginChild(id, {0, height}, ImGuiChildFlags_None, ImGuiWindowFlags_NavFlattened);
  ImGui::PopStyleVar();
  // Punctuation after an emphasized word stays on its line, and needs this room.
  ImGui::GetCurrentWindow()->ContentRegionRect.Max.x -= 5;
  scroll_by_finger(context.ui);
}

float end_scrolling(const PanelContext& context, const char* logged_as) {
  const ImGuiWindowTempData& content = ImGui::GetCurrentWindow()->DC;
  const float height = content.CursorMaxPos.y - content.CursorStartPos.y;
  draw_more_below(context);
  ImGui::EndChild();
  context.ui.log.add(logged_as, ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  return std::ceil(height);
}

}  // namespace netsplit::lesson_parts
