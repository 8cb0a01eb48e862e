#include "web/views/scene/layout/blocks.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

namespace netsplit {
namespace {

constexpr std::size_t kLargestRing = 24;

/// A node and its name.
Box cell_around(Point p, bool name_above) {
  return name_above ? Box{p - Point{kCell / 2, 62}, p + Point{kCell / 2, 30}}
                    : Box{p - Point{kCell / 2, 30}, p + Point{kCell / 2, 58}};
}

std::vector<Point> ring_places(std::size_t count) {
  std::vector<Point> places(count);
  if (count < 2) return places;
  const float spacing = count <= 8 ? 150.0f : count <= 12 ? 118.0f : 96.0f;
  const float radius = count == 2 ? 90.0f : std::max(105.0f, spacing / (2 * std::sin(kPi / static_cast<float>(count))));
  // Two nodes are side by side. With more, the first is at the top.
  const float first = count == 2 ? kPi : -kPi / 2;
  for (std::size_t i = 0; i < count; ++i)
    places[i] = on_circle({}, radius, first + 2 * kPi * static_cast<float>(i) / static_cast<float>(count));
  return places;
}

/// Concentric rings that fit many nodes in little room, filled from the inside out in the scenario's order.
std::vector<Point> disc_places(std::size_t count) {
  constexpr float kSpacing = 84;
  const auto capacity = [](int ring) { return static_cast<std::size_t>(2 * kPi * (static_cast<float>(ring) + 0.5f)); };
  int rings = 1;
  std::size_t room = capacity(0);
  while (room < count) room += capacity(rings++);
  std::vector<Point> places;
  std::size_t left = count;
  for (int ring = 0; ring < rings; ++ring) {
    // All rings are equally full, so that the outermost has no gap.
    const std::size_t here = ring + 1 == rings ? left : std::min(left, capacity(ring) * count / room);
    for (std::size_t i = 0; i < here; ++i)
      places.push_back(on_circle({}, (static_cast<float>(ring) + 0.5f) * kSpacing,
                                 -kPi / 2 + 2 * kPi * static_cast<float>(i) / static_cast<float>(here)));
    left -= here;
  }
  return places;
}

}  // namespace

void Block::add(const Block& o, Point by) {
  const std::size_t first_cluster = clusters.size();
  const bool was_empty = nodes.empty();
  has_clients = has_clients || o.has_clients;
  for (const Place& p : o.nodes) nodes.push_back({p.node, p.at + by, p.name_above});
  for (std::size_t c : o.cluster_of) cluster_of.push_back(first_cluster + c);
  for (LayoutCluster c : o.clusters) {
    c.centre += by;
    c.box = {c.box.min + by, c.box.max + by};
    clusters.push_back(std::move(c));
  }
  for (LayoutArea a : o.areas) {
    a.box = {a.box.min + by, a.box.max + by};
    areas.push_back(std::move(a));
  }
  const Box moved{o.box.min + by, o.box.max + by};
  box = was_empty ? moved : box.joined(moved);
}

Block Block::with_clients_on_the_right() const {
  if (!has_clients) return *this;
  const auto flip = [](Box b) { return Box{{-b.max.x, b.min.y}, {-b.min.x, b.max.y}}; };
  Block m = *this;
  for (Place& p : m.nodes) p.at.x = -p.at.x;
  for (LayoutCluster& c : m.clusters) {
    c.centre.x = -c.centre.x;
    c.box = flip(c.box);
  }
  for (LayoutArea& a : m.areas) a.box = flip(a.box);
  m.box = flip(box);
  return m;
}

void Block::centre() {
  Block moved;
  moved.add(*this, box.centre() * -1);
  moved.round = round;
  *this = std::move(moved);
}

Block block_of(std::string_view role, const Members& members, const std::vector<Point>& places, bool ring) {
  Block block;
  LayoutCluster cluster{std::string(role), {}, {places.front(), places.front()}, members.size()};
  for (std::size_t i = 0; i < members.size(); ++i) {
    const bool above = ring && places[i].y < -1;
    block.nodes.push_back({members[i], places[i], above});
    block.cluster_of.push_back(0);
    const Box cell = cell_around(places[i], above);
    block.box = i == 0 ? cell : block.box.joined(cell);
    cluster.box = cluster.box.joined({places[i], places[i]});
  }
  block.clusters.push_back(std::move(cluster));
  block.round = true;
  return block;
}

Block cluster(std::span<const LayoutNode> nodes, const Members& members) {
  const std::size_t count = members.size();
  const bool ring = count <= kLargestRing;
  return block_of(nodes[members.front()].role, members, ring ? ring_places(count) : disc_places(count), ring);
}

}  // namespace netsplit
