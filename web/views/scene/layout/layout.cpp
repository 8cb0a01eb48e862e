#include "web/views/scene/layout/layout.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "web/views/scene/layout/blocks.h"
#include "web/views/scene/layout/columns.h"
#include "web/views/scene/layout/region_map.h"

namespace netsplit {
namespace {

constexpr float kRegionPadding = 16;  ///< from the outermost node's cell to the region's edge
constexpr float kZonePadding = 4;
constexpr float kRackPadding = 2;
constexpr float kTitle = 20;         ///< room for an area's name
constexpr float kBetweenAreas = 44;  ///< between areas

bool any_overlap(const std::vector<Block>& blocks, const std::vector<Point>& centres, float gap) {
  for (std::size_t i = 0; i < blocks.size(); ++i)
    for (std::size_t j = 0; j < i; ++j) {
      const Box a{blocks[i].box.min + centres[i], blocks[i].box.max + centres[i]};
      const Box b{blocks[j].box.min + centres[j], blocks[j].box.max + centres[j]};
      if (a.grown(gap / 2).overlaps(b.grown(gap / 2))) return true;
    }
  return false;
}

/// Places a few blocks around a centre, so that no link passes through a third block.
Block around(const std::vector<Block>& blocks, float aspect, float gap) {
  const auto count = static_cast<float>(blocks.size());
  const float first = blocks.size() != 2 ? -kPi / 2 : aspect < 0.8f ? -kPi / 2 : kPi;
  std::vector<Point> centres(blocks.size());
  for (float radius = 0; any_overlap(blocks, centres, gap); radius += 6)
    for (std::size_t i = 0; i < blocks.size(); ++i) {
      const Point on = on_circle({}, radius, first + 2 * kPi * static_cast<float>(i) / count);
      centres[i] = {on.x * std::sqrt(aspect), on.y / std::sqrt(aspect)};
    }
  Block all;
  // Clients stay on the outside.
  for (std::size_t i = 0; i < blocks.size(); ++i)
    all.add(centres[i].x > 1 ? blocks[i].with_clients_on_the_right() : blocks[i], centres[i]);
  return all;
}

/// Places many blocks in rows, each as high as its highest block.
Block in_rows(const std::vector<Block>& blocks, float aspect, float gap) {
  float area = 0;
  for (const Block& b : blocks) area += (b.box.size().x + gap) * (b.box.size().y + gap);
  // A little more than the square root, so that two or three small blocks do not form a column.
  const float row_width = std::sqrt(area * aspect) * 1.2f;
  Block all;
  Point at{};
  float row_height = 0;
  for (const Block& b : blocks) {
    if (at.x > 0 && at.x + b.box.size().x > row_width) {
      at = {0, at.y + row_height + gap};
      row_height = 0;
    }
    all.add(b, at - b.box.min);
    at.x += b.box.size().x + gap;
    row_height = std::max(row_height, b.box.size().y);
  }
  return all;
}

/// Places the blocks in equal cells, with the column count that gives the largest picture.
Block in_table(const std::vector<Block>& blocks, float aspect, float gap) {
  Point cell{};
  for (const Block& b : blocks) cell = {std::max(cell.x, b.box.size().x + gap), std::max(cell.y, b.box.size().y + gap)};
  const auto height_needed = [&](std::size_t columns) {
    const std::size_t rows = (blocks.size() + columns - 1) / columns;
    return std::max(cell.x * static_cast<float>(columns) / aspect, cell.y * static_cast<float>(rows));
  };
  std::size_t columns = 1;
  for (std::size_t more = 2; more <= blocks.size(); ++more)
    if (height_needed(more) < height_needed(columns)) columns = more;
  Block all;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    const std::size_t row = i / columns;
    all.add(blocks[i],
            Point{cell.x * static_cast<float>(i % columns), cell.y * static_cast<float>(row)} - blocks[i].box.centre());
  }
  all.centre();
  return all;
}

Block together(const std::vector<Block>& blocks, float aspect, float gap) {
  Block all = blocks.size() < 8 ? around(blocks, aspect, gap) : in_rows(blocks, aspect, gap);
  all.round = blocks.size() == 1 && blocks.front().round;
  if (blocks.size() > 1) all.centre();
  return all;
}

/// Places clients in arcs beside their servers, on one side only if there are few.
struct ClientArcs {
  Box core;
  bool round = false;
  std::size_t arc = 1;  ///< clients per arc
  float spacing = kCell;

  /// The arc of this rank, 0 the innermost, on the left (-1) or on the right (1).
  void add_arc(std::vector<Point>& places, std::size_t count, std::size_t rank, float side) const {
    const float edge = (side > 0 ? core.max.x : -core.min.x) + 78;
    const float reach = std::max({edge, core.size().y, static_cast<float>(arc) * spacing * 1.4f});
    const auto bow = [&](float y) { return reach - std::sqrt(std::max(0.0f, reach * reach - y * y)); };
    // Arcs bend around a round core, but not so far that the two sides meet above it.
    const float furthest = bow(static_cast<float>(arc) * spacing / 2);
    const float bent = round && count > 1 && furthest > 0 ? std::min(1.0f, (edge - 70) / furthest) : 0.0f;
    for (std::size_t i = 0; i < count; ++i) {
      const float y = (static_cast<float>(i) - static_cast<float>(count - 1) / 2) * spacing;
      places.push_back({side * (edge + static_cast<float>(rank) * spacing - bent * bow(y)), core.centre().y + y});
    }
  }
  std::vector<Point> side(std::size_t count, float which) const {
    std::vector<Point> places;
    // All arcs have about the same length, so that the outermost is not nearly empty.
    const std::size_t arcs = (count + arc - 1) / arc;
    for (std::size_t rank = 0; rank < arcs; ++rank)
      add_arc(places, (count - places.size() + arcs - rank - 1) / (arcs - rank), rank, which);
    return places;
  }
};

Block with_clients(std::span<const LayoutNode> nodes, Block core, const Members& clients, float aspect) {
  if (clients.empty()) return core;
  if (core.nodes.empty()) return cluster(nodes, clients);
  const bool tall = aspect < 0.8f;
  const auto turned = [&](Point p) { return tall ? Point{p.y, p.x} : p; };
  ClientArcs wings{{turned(core.box.min), turned(core.box.max)}, core.round};
  if (clients.size() > 24) wings.spacing = 80;
  const auto count = static_cast<float>(clients.size());
  const float square = std::sqrt(count / (tall ? 1 / aspect : aspect));
  wings.arc = static_cast<std::size_t>(std::max({3.0f, wings.core.size().y * 1.1f / wings.spacing, square}));
  const std::size_t left = clients.size() <= wings.arc ? clients.size() : (clients.size() + 1) / 2;
  const auto add = [&](std::size_t first, std::size_t last, float side) {
    if (first == last) return;
    std::vector<Point> places = wings.side(last - first, side);
    for (Point& p : places) p = turned(p);
    const Members part(clients.begin() + static_cast<std::ptrdiff_t>(first),
                       clients.begin() + static_cast<std::ptrdiff_t>(last));
    Block wing = block_of(nodes[part.front()].role, part, places, false);
    wing.clusters.front().centre = wing.clusters.front().box.centre();
    core.add(wing, {});
  };
  add(0, left, -1);
  add(left, clients.size(), 1);
  core.has_clients = true;
  return core;
}

enum class Level : unsigned char { region, zone, rack };

Block framed(Block inside, std::string_view name, Level level) {
  if (name.empty()) return inside;
  const float padding = level == Level::region ? kRegionPadding : level == Level::zone ? kZonePadding : kRackPadding;
  inside.box = inside.box.grown(padding);
  inside.box.min.y -= kTitle;
  // The labels below a rack's lowest nodes need more room than its small padding leaves.
  if (level == Level::rack) inside.box.max.y += kTitle / 2;
  inside.areas.insert(inside.areas.begin(),
                      {std::string(name), level != Level::region, inside.box, level == Level::rack});
  inside.round = false;
  inside.centre();
  return inside;
}

/// Splits by a key, groups in the order in which they first appear.
template <class Key>
std::vector<Members> groups(const Members& members, Key key) {
  std::vector<Members> found;
  for (std::size_t m : members) {
    const auto it =
        std::find_if(found.begin(), found.end(), [&](const Members& g) { return key(g.front()) == key(m); });
    if (it != found.end())
      it->push_back(m);
    else
      found.push_back({m});
  }
  return found;
}

/// Lays out one location: a cluster for each role, and their clients.
Block place(std::span<const LayoutNode> nodes, const Members& members, float aspect) {
  Members servers;
  Members clients;
  for (std::size_t m : members) (nodes[m].outside ? clients : servers).push_back(m);
  std::vector<Block> clusters;
  for (const Members& g : groups(servers, [&](std::size_t n) { return nodes[n].role; })) {
    // In a strip, zones stand side by side, so each has to be narrow.
    const bool upright = aspect >= kStripAspect && g.size() == 2 && !nodes[g.front()].zone.empty();
    clusters.push_back(upright ? block_of(nodes[g.front()].role, g, {{0, 0}, {0, kCell}}, false) : cluster(nodes, g));
  }
  return with_clients(nodes, clusters.empty() ? Block{} : together(clusters, aspect, 24), clients, aspect);
}

/// Clients that belong to no particular part of a location surround all of it.
struct Split {
  Members placed;
  Members strays;
};
template <class HasPart>
Split split(std::span<const LayoutNode> nodes, const Members& members, HasPart has_part) {
  Split s;
  const bool parted = std::any_of(members.begin(), members.end(), has_part);
  for (std::size_t m : members) (parted && nodes[m].outside && !has_part(m) ? s.strays : s.placed).push_back(m);
  return s;
}

/// Groups the nodes by label; `inner` arranges each group in its own frame. Nodes without a label surround the groups.
template <class LabelOf, class Inner>
Block grouped(std::span<const LayoutNode> nodes, const Members& members, float aspect, LabelOf label, Level level,
              float gap, Inner inner) {
  const Split s = split(nodes, members, [&](std::size_t n) { return !(nodes[n].*label).empty(); });
  std::vector<Block> blocks;
  for (const Members& g : groups(s.placed, [&](std::size_t n) { return nodes[n].*label; }))
    blocks.push_back(framed(inner(nodes, g, aspect), nodes[g.front()].*label, level));
  Block all = blocks.size() == 1 ? blocks.front() : in_rows(blocks, aspect, gap);
  if (blocks.size() > 1) all.centre();
  return with_clients(nodes, all, s.strays, aspect);
}

Block zone(std::span<const LayoutNode> nodes, const Members& members, float aspect) {
  return grouped(nodes, members, aspect, &LayoutNode::rack, Level::rack, 10, place);
}

Block region(std::span<const LayoutNode> nodes, const Members& members, float aspect) {
  return grouped(nodes, members, aspect, &LayoutNode::zone, Level::zone, 14, zone);
}

/// Arranges regions as on a map. Nothing if there is only one region, or if one has no known location.
std::optional<Block> on_map(const std::vector<Block>& regions, const std::vector<std::string_view>& names,
                            float aspect) {
  if (regions.size() < 2) return std::nullopt;
  std::vector<MapItem> items;
  for (std::size_t i = 0; i < regions.size(); ++i) {
    const auto place = earth_place(names[i]);
    if (!place) return std::nullopt;
    items.push_back({*place, regions[i].box.size()});
  }
  const std::vector<Point> centres = place_on_map(items, aspect, kBetweenAreas);
  float middle = 0;
  for (const Point c : centres) middle += c.x / static_cast<float>(centres.size());
  Block all;
  for (std::size_t i = 0; i < regions.size(); ++i) {
    const Block block = centres[i].x > middle + 1 ? regions[i].with_clients_on_the_right() : regions[i];
    all.add(block, centres[i] - block.box.centre());
  }
  all.centre();
  return all;
}

Block by_region(std::span<const LayoutNode> nodes, const Members& members, float aspect) {
  const Split s =
      split(nodes, members, [&](std::size_t n) { return !nodes[n].region.empty() || !nodes[n].zone.empty(); });
  std::vector<Block> regions;
  std::vector<std::string_view> names;
  bool self_contained = true;  // each has servers, and clients for them
  for (const Members& g : groups(s.placed, [&](std::size_t n) { return nodes[n].region; })) {
    const auto clients = std::count_if(g.begin(), g.end(), [&](std::size_t n) { return nodes[n].outside; });
    self_contained = self_contained && clients > 0 && std::cmp_less(clients, g.size());
    names.push_back(nodes[g.front()].region);
    regions.push_back(framed(region(nodes, g, aspect), names.back(), Level::region));
  }
  auto map = on_map(regions, names, aspect);
  // A ring wastes its centre, which self-contained regions do not need for links. Wide panes are wider than `aspect`.
  if (!map && self_contained && regions.size() >= 4 && regions.size() < 8)
    map = in_table(regions, aspect * aspect, kBetweenAreas);
  return with_clients(nodes, map ? std::move(*map) : together(regions, aspect, kBetweenAreas), s.strays, aspect);
}

Block in_grid(std::span<const LayoutNode> nodes, const Members& members, float aspect) {
  const auto columns = std::max<std::size_t>(
      1, static_cast<std::size_t>(std::ceil(std::sqrt(static_cast<float>(members.size()) * aspect))));
  std::vector<Point> places;
  for (std::size_t i = 0; i < members.size(); ++i)
    places.push_back(Point{static_cast<float>(i % columns), static_cast<float>(i / columns)} * kCell);
  return block_of(nodes[members.front()].role, members, places, false);
}

/// Places an absent node with the others of its role, so that messages sent to it have a destination.
void place_absent(Layout& layout, std::span<const LayoutNode> nodes) {
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (!nodes[i].absent) continue;
    const auto& all = layout.clusters;
    const auto own = std::find_if(all.begin(), all.end(), [&](const auto& c) { return c.role == nodes[i].role; });
    layout.cluster_of[i] = own == all.end() ? 0 : static_cast<std::size_t>(own - all.begin());
    layout.nodes[i] = all[layout.cluster_of[i]].centre;
  }
}

void find_detours(Layout& layout) {
  if (layout.nodes.size() > Layout::kMostDetours) return;
  std::vector<Station> stations;
  for (std::size_t i = 0; i < layout.nodes.size(); ++i) stations.push_back({layout.nodes[i], layout.radii[i]});
  layout.detours = Detours(stations);
}

/// The nodes keep their size.
Layout with_distances_scaled(Layout layout, Point by) {
  const auto move = [by](Point& p) { p = {p.x * by.x, p.y * by.y}; };
  const auto pull = [&](Box& box) {
    move(box.min);
    move(box.max);
  };
  for (Point& at : layout.nodes) move(at);
  for (LayoutCluster& cluster : layout.clusters) {
    move(cluster.centre);
    pull(cluster.box);
  }
  for (LayoutArea& area : layout.areas) pull(area.box);
  pull(layout.box);
  return layout;
}

}  // namespace

std::size_t Layout::seen() const {
  return static_cast<std::size_t>(std::count_if(radii.begin(), radii.end(), [](float r) { return r > 0; }));
}

Arrangement arrangement_of(std::string_view name) {
  if (name == "ring") return Arrangement::ring;
  return name == "grid" ? Arrangement::grid : Arrangement::region;
}

Layout layout_of(Block scene, std::span<const LayoutNode> nodes) {
  Layout layout;
  scene.centre();
  layout.nodes.resize(nodes.size());
  layout.cluster_of.resize(nodes.size());
  layout.name_above.resize(nodes.size());
  for (std::size_t i = 0; i < scene.nodes.size(); ++i) {
    const Block::Place& place = scene.nodes[i];
    layout.nodes[place.node] = place.at;
    layout.name_above[place.node] = place.name_above;
    layout.cluster_of[place.node] = scene.cluster_of[i];
  }
  for (const LayoutNode& n : nodes)
    layout.radii.push_back(n.absent ? 0 : n.outside ? Layout::kClientRadius : Layout::kNodeRadius);
  layout.clusters = std::move(scene.clusters);
  place_absent(layout, nodes);
  // A region comes before its zones, whatever the order in which they were framed.
  for (const int level : {0, 1, 2})
    for (const LayoutArea& a : scene.areas)
      if (a.zone + a.rack == level) layout.areas.push_back(a);
  layout.box = scene.box;
  find_detours(layout);
  return layout;
}

Layout lay_out(std::span<const LayoutNode> nodes, Arrangement arrangement, float aspect) {
  if (nodes.empty()) return {};
  const float shape = aspect >= kStripAspect ? kStripAspect : aspect > 1.25f ? 1.5f : aspect < 0.8f ? 0.65f : 1.0f;
  Members all;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (!nodes[i].absent) all.push_back(i);
  if (all.empty()) all.push_back(0);  // an empty scene is laid out for its first node
  if (arrangement == Arrangement::grid) return layout_of(in_grid(nodes, all, shape), nodes);
  if (arrangement == Arrangement::ring) return layout_of(place(nodes, all, shape), nodes);
  return flows(nodes) ? in_columns(nodes, all, shape) : layout_of(by_region(nodes, all, shape), nodes);
}

float zoom_to_fit(const Layout& layout, Point room) {
  const Point size = layout.box.size();
  return std::min(room.x / std::max(1.0f, size.x), room.y / std::max(1.0f, size.y));
}

Layout stretched(const Layout& layout, Point room) {
  constexpr float kRoomyZoom = 0.9f;
  constexpr float kMostStretch = 1.9f;
  const float zoom = zoom_to_fit(layout, room);
  if (zoom <= 0 || zoom >= kRoomyZoom || layout.nodes.empty()) return layout;
  const float most = std::min(kMostStretch, kRoomyZoom / zoom);
  const Point size = layout.box.size() * zoom;
  const Point by{std::clamp(room.x / size.x, 1.0f, most), std::clamp(room.y / size.y, 1.0f, most)};
  return with_distances_scaled(layout, by);
}

Layout compacted(const Layout& layout, float share) {
  constexpr float kMargin = 8;
  Layout close = with_distances_scaled(layout, {share, share});
  for (std::size_t i = 0; i < close.nodes.size(); ++i) {
    if (i > 0 && close.radii[i] <= 0) continue;
    const Box disc = Box{close.nodes[i], close.nodes[i]}.grown(close.radii[i] + kMargin);
    close.box = i == 0 ? disc : close.box.joined(disc);
  }
  for (const LayoutArea& area : close.areas) close.box = close.box.joined(area.box);
  find_detours(close);
  return close;
}

}  // namespace netsplit
