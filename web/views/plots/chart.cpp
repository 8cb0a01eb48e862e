#include "web/views/plots/chart.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace netsplit {
namespace {

/// An invisible button. True when it is pressed.
bool take_box(const PanelContext& context, const std::string& id, const Box& box) {
  ImGui::SetCursorScreenPos({box.min.x, box.min.y});
  const bool pressed = ImGui::InvisibleButton(id.c_str(), {std::max(1.0f, box.size().x), std::max(1.0f, box.size().y)});
  context.ui.log.add(id, ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  focus_ring(context.ui, ImGui::GetItemRectMin(), ImGui::GetItemRectMax(), 2);
  return pressed;
}

}  // namespace

PaneCanvas::PaneCanvas(const PanelContext& context, Rect rect)
    : canvas(*ImGui::GetWindowDrawList(), context.ui.theme, {{rect.min.x, rect.min.y}, {rect.max.x, rect.max.y}},
             meaning) {}

ChartLook look_in_run(const PanelContext& context, const ChartData& data, const TimeTrack& track) {
  const auto* selected = std::get_if<NodeId>(&context.selection.what);
  return {.data = data,
          .scale = {track.left, track.right, track.window.from(), track.window.to()},
          .now = context.world().now(),
          .veils_future = !context.timeline.at_live_edge(),
          .faults = context.index.marks(),
          .selected = selected ? *selected : kNobody};
}

ChartAnswer draw_chart(const PanelContext& context, const std::string& id, const ChartLook& look, Rect rect) {
  PaneCanvas pane(context, rect);
  const ChartLayout layout = paint_chart(pane.canvas, look);
  ChartAnswer answer{.words = fmt::format("{}", fmt::join(pane.meaning.sentences, " "))};
  for (const auto& [line, box] : layout.legend) {
    const NodeId node = look.data.lines[line].node;
    if (node == kNobody) continue;
    if (take_box(context, fmt::format("{}.legend.{}", id, line), box))
      context.selection.is_node(node) ? context.selection.clear() : context.selection.node(node);
    if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  }
  take_box(context, id, layout.plot.box());
  const ImGuiIO& io = ImGui::GetIO();
  if (!ImGui::IsItemHovered() && !(ImGui::IsItemActive() && io.MouseDown[0])) return answer;
  answer.hovered = std::clamp(look.scale.at(io.MousePos.x), look.scale.from, look.scale.to);
  if (!ImGui::IsItemActive() || !io.MouseDown[0]) return answer;
  // Mouse and touch both seek, unless the touch scrolls the column of charts.
  const ImVec2 pushed{io.MousePos.x - io.MouseClickedPos[0].x, io.MousePos.y - io.MouseClickedPos[0].y};
  if (context.ui.touch && std::abs(pushed.y) > 8 && std::abs(pushed.y) > std::abs(pushed.x))
    answer.scrolled = -io.MouseDelta.y;
  else
    answer.sought = answer.hovered;
  return answer;
}

}  // namespace netsplit
