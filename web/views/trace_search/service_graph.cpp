#include "web/views/trace_search/service_graph.h"

#include <algorithm>

#include "web/base/words.h"
#include "web/views/mesh/mesh_view.h"

namespace netsplit::trace_search {

void draw_service_graph(const PanelContext& context, const traces::Names& names,
                        const std::vector<Dependency>& dependencies, bool truth) {
  constexpr std::size_t kMostArrows = 60;
  constexpr float kHeight = 28;  // The same for services and labels, so that a chain of calls is straight.
  if (dependencies.empty()) return;
  mesh_view::CallGraph graph;
  const auto node_of = [&](std::uint32_t name) {
    for (const mesh_view::CallGraph::Node& node : graph.nodes)
      if (node.name == names[name]) return node.service;
    graph.nodes.push_back({names[name], graph.nodes.size()});
    return graph.nodes.size() - 1;
  };
  for (const Dependency& arrow : std::span(dependencies).first(std::min(kMostArrows, dependencies.size()))) {
    const Tone tone = arrow.seen == 0 ? Tone::bad : Tone::plain;
    graph.calls.push_back({node_of(arrow.from), node_of(arrow.to), {{calls_words(arrow, truth), tone}}, tone});
  }
  const float room = ImGui::GetContentRegionAvail().x;
  mesh_view::CallGraph shown = mesh_view::laid_out(graph, room, kHeight);
  // This page does not scroll sideways.
  if (shown.size.x > room)
    shown = mesh_view::laid_out(graph, std::min(room, mesh_view::kLeastRoomForColumns - 1), kHeight);
  mesh_view::draw_call_graph(context, shown);
  ImGui::Dummy({shown.size.x, shown.size.y});
  context.ui.log.add("traces.graph", ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  if (dependencies.size() > kMostArrows)
    paragraph(context.ui, context.fonts().regular12, context.colours().muted,
              trf("Only the first {} arrows are shown.", kMostArrows));
}

}  // namespace netsplit::trace_search
