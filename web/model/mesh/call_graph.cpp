#include "web/model/mesh/call_graph.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "web/base/layers.h"
#include "web/base/words.h"

namespace netsplit::mesh_view {
namespace {

constexpr float kLabelWidth = 128;
constexpr float kNodeWidth = 120;
constexpr float kCurveWidth = 20;
constexpr float kArrowWidth = 14;
constexpr float kMargin = 4;
constexpr float kHeadingHeight = 18;
constexpr float kNameHeight = 26;

/// The column of each Service.
std::vector<std::size_t> columns_of(const CallGraph& graph) {
  std::vector<std::vector<std::size_t>> callees(graph.nodes.size());
  for (const CallGraph::Call& call : graph.calls)
    if (const std::size_t from = graph.nodes[call.from].service, to = graph.nodes[call.to].service; from != to)
      callees[from].push_back(to);
  std::vector<std::size_t> columns = longest_path_layers(callees);
  // Only what nobody calls is in the first column, which has no room for labels.
  for (const CallGraph::Call& call : graph.calls) {
    std::size_t& column = columns[graph.nodes[call.to].service];
    column = std::max<std::size_t>(column, 1);
  }
  return columns;
}

float height_of(const std::vector<Line>& lines) { return kLineHeight * static_cast<float>(lines.size()); }

/// Breaks after a hyphen or a dot where it can. The last line has all that is left, and may be cut when it is drawn.
std::vector<std::string> name_lines(std::string_view name, float width) {
  constexpr float kLetterWidth = 7.8f;
  constexpr std::size_t kMostLines = 4;
  const auto fitting = static_cast<std::size_t>(std::max(4.0f, (width - 8) / kLetterWidth));
  std::vector<std::string> lines;
  while (name.size() > fitting && lines.size() + 1 < kMostLines) {
    const std::size_t mark = name.find_last_of("-. ", fitting - 1);
    std::size_t length = mark != std::string_view::npos && mark >= fitting / 3 ? mark + 1 : fitting;
    while (length > 1 && (name[length] & 0xc0) == 0x80) --length;  // Not within a character of UTF-8.
    lines.emplace_back(name.substr(0, length));
    name.remove_prefix(length);
  }
  lines.emplace_back(name);
  return lines;
}

class Placer {
 public:
  Placer(CallGraph& graph, float room, float least_height)
      : graph_(graph), least_height_(least_height), columns_(columns_of(graph)) {
    graph_.stacked = room < kLeastRoomForColumns;
    const float gaps =
        columns_.empty() ? 0.0f : static_cast<float>(*std::max_element(columns_.begin(), columns_.end()));
    const float spare = std::floor((room - 2 * kMargin - kNodeWidth - gaps * step()) / (2 * gaps + 1));
    node_width_ += std::clamp(spare, 0.0f, 56.0f);
    curve_width_ += std::clamp(spare, 0.0f, 80.0f);
    if (graph_.stacked) label_width_ = node_width_ = std::max(std::floor((room - kArrowWidth) / 2) - kMargin, 40.0f);
  }

  void place() {
    std::vector<std::size_t> order(graph_.nodes.size());
    std::vector<bool> has_calls(order.size());
    for (const CallGraph::Call& call : graph_.calls)
      has_calls[graph_.nodes[call.from].service] = has_calls[graph_.nodes[call.to].service] = true;
    for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
    // Services that nobody has called come last. Within a group, the Service comes before its workloads.
    const auto key = [&](std::size_t i) {
      const std::size_t service = graph_.nodes[i].service;
      return std::tuple(!has_calls[service], columns_[service], service, i != service,
                        std::string_view(graph_.nodes[i].name));
    };
    std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return key(a) < key(b); });
    std::vector<float> ends(order.size() + 3, kMargin);  // Of each column.
    for (std::size_t at = 0, idle = 0; at < order.size();) {
      const std::size_t service = order[at];
      const std::size_t column = graph_.stacked ? 0 : has_calls[service] ? columns_[service] : idle++ % 3;

      const float x = kMargin + (graph_.stacked ? label_width_ + kArrowWidth : step() * static_cast<float>(column));
      float& y = ends[column];
      const std::size_t first = at;
      while (at < order.size() && graph_.nodes[order[at]].service == service)
        y = place_node(order[at++], x, y) + kMargin;
      if (at - first > 1)
        graph_.groups.push_back({{x - kMargin, graph_.nodes[service].box.min.y - kMargin},
                                 {x + node_width_ + kMargin, graph_.nodes[order[at - 1]].box.max.y + kMargin}});
      graph_.size = {std::max(graph_.size.x, x + node_width_ + kMargin), std::max(graph_.size.y, y + kMargin)};
      y += 2 * kMargin;
    }
  }

 private:
  float step() const { return curve_width_ + label_width_ + kArrowWidth + node_width_; }

  /// Returns where the node and the labels before it end.
  float place_node(std::size_t index, float x, float top) {
    float y = top;
    for (CallGraph::Call& label : graph_.calls) {
      if (label.to != index) continue;
      if (graph_.stacked) label.lines.push_back({trf("from {}", graph_.nodes[label.from].name)});
      const float height = std::max(least_height_, height_of(label.lines) + kMargin);
      label.box = {{x - kArrowWidth - label_width_, y}, {x - kArrowWidth, y + height}};
      y += height + 2;
    }
    CallGraph::Node& node = graph_.nodes[index];
    node.name_lines = name_lines(node.name, node_width_);
    const bool calls = std::any_of(graph_.calls.begin(), graph_.calls.end(),
                                   [&](const CallGraph::Call& call) { return call.from == index; });
    if (graph_.stacked && calls && !node.has_instances && y == top) return top - 3 * kMargin;
    node.is_heading = !calls && !node.has_instances && y == top;
    const float height =
        std::max(least_height_, (node.is_heading ? kHeadingHeight : kNameHeight) +
                                    kLineHeight * static_cast<float>(node.name_lines.size() - 1 + node.lines.size()));
    const float start = std::max(top, (top + y - 2 - height) / 2);
    node.box = {{x, start}, {x + node_width_, start + height}};
    return std::max(y, start + height);
  }

  CallGraph& graph_;
  float least_height_;
  std::vector<std::size_t> columns_;
  float label_width_ = kLabelWidth;
  float node_width_ = kNodeWidth;
  float curve_width_ = kCurveWidth;
};

}  // namespace

const MeshGraph::Edge* worst_edge(const std::vector<MeshGraph>& graphs) {
  const MeshGraph::Edge* worst = nullptr;
  std::uint64_t most = 1;
  for (const MeshGraph& graph : graphs)
    for (const MeshGraph::Edge& edge : graph.edges) {
      const CallFigures& figures = edge.figures;
      const bool is_plaintext = figures.encrypted < figures.requests;
      const std::uint64_t weight = 2 * (1000 * figures.failed / std::max<std::uint64_t>(figures.requests, 1)) +
                                   (is_plaintext && figures.failed == 0 ? 1 : 0);
      if (weight >= most && (weight > 1 || graphs.size() == 1)) std::tie(worst, most) = std::pair(&edge, weight);
    }
  return worst;
}

CallGraph call_graph_of(const MeshGraph& mesh) {
  CallGraph graph;
  for (const MeshGraph::Node& node : mesh.nodes)
    graph.nodes.push_back({node.name, node.service, node.instances > 0, notes_of(node)});
  for (const MeshGraph::Edge& edge : mesh.edges) {
    const CallFigures& figures = edge.figures;
    graph.calls.push_back({edge.from, edge.to, label_of(mesh, edge), tone_of(figures), figures.window != mesh.window});
    if (edge.is_sent) graph.calls.back().is_encrypted = figures.encrypted == figures.requests;
  }
  return graph;
}

CallGraph laid_out(CallGraph graph, float room, float least_height) {
  Placer(graph, room, least_height).place();
  return graph;
}

}  // namespace netsplit::mesh_view
