#include "web/model/draw/application_layout.h"

#include <algorithm>
#include <numeric>

namespace netsplit {

ApplicationLayout::ApplicationLayout(const Application& application) {
  const std::size_t count = application.workloads.size();
  std::vector<int> callers(count);
  for (std::size_t from = 0; from < count; ++from)
    for (const std::size_t to : application.workloads[from].calls)
      if (from != to) {
        calls.push_back({from, to});
        ++callers[to];
      }
  if (count == 0) return;

  // The layers begin at the first box of each connected group.
  std::vector<std::size_t> order(count), box_of(count);
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_partition(order.begin(), order.end(), [&](std::size_t i) { return callers[i] == 0; });
  for (std::size_t i = 0; i < count; ++i) box_of[order[i]] = i;
  PartGraph graph{std::vector<PartBox>(count)};
  for (const PartLine& call : calls) graph.connect(box_of[call.from], box_of[call.to]);
  graph.drawn_lines = graph.lines.size();

  const std::vector<Point> corners = place_parts(graph, true);
  for (const std::size_t box : box_of) boxes.push_back({corners[box], corners[box] + kPartSize});
  bounds = boxes[0];
  for (const Box& box : boxes) bounds = bounds.joined(box);
  for (const PartLine& call : calls) {
    const Point middle = curves.emplace_back(route_line(boxes, call)).at(0.5f);
    bounds = bounds.joined({middle, middle});
  }
  bounds = bounds.grown(12);
}

JsonText ApplicationLayout::json() const {
  JsonText json;
  const auto put = [&](std::string_view name, std::initializer_list<Point> points) {
    json.array(name);
    for (const Point point : points)
      json.put({}, static_cast<int>(point.x - bounds.min.x)).put({}, static_cast<int>(point.y - bounds.min.y));
    json.end();
  };
  json.object();
  put("size", {bounds.max});
  json.array("boxes");
  for (const Box& box : boxes) put({}, {box.min, box.max});
  json.end().array("calls");
  for (std::size_t i = 0; i < calls.size(); ++i) {
    json.object().put("from", calls[i].from).put("to", calls[i].to);
    put("curve", {curves[i].a, curves[i].b, curves[i].c, curves[i].d});
    json.end();
  }
  json.end().end();
  return json;
}

}  // namespace netsplit
