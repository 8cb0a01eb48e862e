#include "web/model/draw/part_layout.h"

#include <algorithm>
#include <numeric>

#include "core/protocols/catalog.h"

namespace netsplit {
namespace {

constexpr Point kWidePitch{264, 124};
constexpr Point kTallPitch{200, 148};
constexpr float kBetweenParts = 16;
using Layers = std::vector<std::vector<std::size_t>>;

/// A breadth-first search from the clients, and then from each box that it has not reached.
Layers layers_of(const PartGraph& graph) {
  std::vector<int> depth(graph.boxes.size(), -1);
  std::vector<std::size_t> order;
  Layers layers;
  const auto reach = [&](std::size_t box, int at) {
    if (depth[box] >= 0) return;
    depth[box] = at;
    order.push_back(box);
    if (at == std::ssize(layers)) layers.emplace_back();
    layers[static_cast<std::size_t>(at)].push_back(box);
  };
  for (std::size_t i = 0; i < depth.size(); ++i)
    if (const RoleEntry* role = find_role(graph.boxes[i].role); role && role->glyph.starts_with("client")) reach(i, 0);
  for (std::size_t next = 0, root = 0; next < depth.size(); ++next) {
    while (next == order.size()) reach(root++, 0);
    const std::size_t box = order[next];
    for (const PartLine& line : graph.lines)
      if (line.from == box || line.to == box) reach(line.from == box ? line.to : line.from, depth[box] + 1);
  }
  return layers;
}

/// Splits crowded layers, and stacks the chain at the entrance (users, CDN, balancer), so that the picture is no long strip.
Layers compacted(const Layers& layers, bool tall) {
  const std::size_t widest = tall ? 4 : 7;
  Layers out;
  bool is_chain = true;
  for (std::size_t i = 0; i < layers.size(); ++i) {
    is_chain = is_chain && layers[i].size() == 1 && i < 3 && layers.size() - i >= 4;
    if (i == 0 || !is_chain) out.emplace_back();
    for (const std::size_t box : layers[i]) {
      if (out.back().size() == widest) out.emplace_back();
      out.back().push_back(box);
    }
  }
  return out;
}

Point free_corner(Point wish, std::span<const Box> taken) {
  for (int i = 0;; ++i) {
    const int rows = i % 2 == 1 ? (i + 1) / 2 : -i / 2;
    const Point at = wish + Point{0, kWidePitch.y * static_cast<float>(rows)};
    const Box room = Box{at, at + kPartSize}.grown(kBetweenParts);
    if (std::none_of(taken.begin(), taken.end(), [&](const Box& box) { return box.overlaps(room); })) return at;
  }
}

/// Where the way from the centre of a box to a point leaves the box.
Point exit_of(const Box& box, Point towards) {
  const Point way = unit(towards - box.centre());
  const Point half = box.size() * 0.5f;
  return box.centre() + way * (1 / std::max(std::abs(way.x) / half.x, std::abs(way.y) / half.y));
}

}  // namespace

std::vector<Point> place_parts(const PartGraph& graph, bool tall) {
  std::vector<Point> corners(graph.boxes.size());
  std::vector<Box> taken;
  for (std::size_t i = 0; i < corners.size(); ++i)
    if (const auto& at = graph.boxes[i].position) {
      corners[i] = *at;
      taken.push_back({*at, *at + kPartSize});
    }
  if (taken.empty()) {
    float along = 0;
    for (const auto& layer : compacted(layers_of(graph), tall)) {
      float across = -static_cast<float>(layer.size() - 1) / 2;
      for (const std::size_t box : layer) {
        corners[box] = tall ? Point{across * kTallPitch.x, along * kTallPitch.y}
                            : Point{along * kWidePitch.x, across * kWidePitch.y};
        ++across;
      }
      ++along;
    }
    return corners;
  }
  for (std::size_t i = 0; i < corners.size(); ++i) {
    if (graph.boxes[i].position) continue;
    Point wish = taken.front().min;
    for (const PartLine& line : graph.lines)
      if (std::max(line.from, line.to) == i) wish = corners[std::min(line.from, line.to)] + Point{kWidePitch.x, 0};
    corners[i] = free_corner(wish, taken);
    taken.push_back({corners[i], corners[i] + kPartSize});
  }
  return corners;
}

void push_apart(std::span<Box> boxes) {
  std::vector<std::size_t> order(boxes.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return boxes[a].min.y < boxes[b].min.y; });
  for (std::size_t i = 0; i < order.size(); ++i)
    for (std::size_t earlier = 0; earlier < i; ++earlier) {
      Box& box = boxes[order[i]];
      const Box& above = boxes[order[earlier]];
      if (box.min.x >= above.max.x || box.max.x <= above.min.x) continue;
      const Point down{0, std::max(0.0f, above.max.y + kBetweenParts - box.min.y)};
      box = {box.min + down, box.max + down};
    }
}

Curve route_line(std::span<const Box> boxes, const PartLine& line) {
  const Box& from = boxes[line.from];
  const Box& to = boxes[line.to];
  const auto bent = [&](float by) {
    const Point via = lerp(from.centre(), to.centre(), 0.5f) + right_of(unit(to.centre() - from.centre())) * by;
    const Point a = exit_of(from, via);
    const Point d = exit_of(to, via);
    return Curve{a, lerp(a, via, 0.67f), lerp(d, via, 0.67f), d};
  };
  const auto is_clear = [&](const Curve& curve) {
    constexpr int kSamples = 24;
    for (int i = 1; i < kSamples; ++i)
      for (const Point at = curve.at(static_cast<float>(i) / kSamples); const Box& box : boxes)
        if (&box != &from && &box != &to && box.grown(6).contains(at)) return false;
    return true;
  };
  for (int i = 0; i < 24; ++i)
    if (const Curve curve = bent(static_cast<float>(i % 2 == 1 ? 20 * i + 20 : -20 * i)); is_clear(curve)) return curve;
  return bent(0);
}

}  // namespace netsplit
