#include "web/views/scene/layout/log_layout.h"

#include <algorithm>
#include <cmath>

#include "core/protocols/catalog.h"
#include "web/base/widgets/glyphs.h"
#include "web/views/common/log_marks.h"
#include "web/views/scene/layout/blocks.h"
#include "web/views/scene/layout/columns.h"

namespace netsplit {
namespace {

constexpr float kStripRoom = 21;
constexpr float kShelfFromNode = 50;
constexpr float kBetweenShelves = 8;

constexpr float kNameBeside = 96;  ///< from the middle of a node to where its name begins
constexpr float kFlankStep = 62;
constexpr std::size_t kLongestFlank = 8;

struct Parts {
  Members writers;  ///< with their own clients
  Members keepers;
  Members readers;
  Members controllers;  ///< the servers that the log keepers call
  Members others;       ///< servers without logs, which the readers act on
};

Parts parts_of(std::span<const LayoutNode> nodes) {
  const auto governs = [&](const RoleEntry& role) {
    return std::any_of(nodes.begin(), nodes.end(), [&](const LayoutNode& node) {
      const RoleEntry* keeper = find_role(node.role);
      return keeper && keeper->contract == kLogContract && keeper->asks == role.contract;
    });
  };
  Parts parts;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i].absent) continue;
    const RoleEntry* role = find_role(nodes[i].role);
    if (!role)
      parts.others.push_back(i);
    else if (role->contract == kLogContract)
      parts.keepers.push_back(i);
    else if (role->glyph == kReaderGlyph)
      parts.readers.push_back(i);
    else if (role->asks == kLogContract || role->contract.empty())
      parts.writers.push_back(i);
    else
      (governs(*role) ? parts.controllers : parts.others).push_back(i);
  }
  return parts;
}

/// In columns of at most `rows`; or in rows, when `turned`.
Block stacked(std::span<const LayoutNode> nodes, const Members& members, std::size_t rows, Point step, bool turned) {
  if (members.empty()) return {};
  const std::size_t columns = (members.size() + rows - 1) / rows;
  rows = (members.size() + columns - 1) / columns;
  std::vector<Point> places;
  for (std::size_t i = 0; i < members.size(); ++i) {
    const std::size_t column = i / rows;
    const Point at{static_cast<float>(column), static_cast<float>(i % rows)};
    places.push_back(turned ? Point{at.y * step.x, at.x * step.y} : Point{at.x * step.x, at.y * step.y});
  }
  return block_of(nodes[members.front()].role, members, places, false);
}

std::size_t rows_for(std::size_t count, std::size_t usual) {
  return std::max(usual, static_cast<std::size_t>(std::ceil(std::sqrt(static_cast<float>(count) * 3))));
}

/// One column with the names on its left, so that links to the right cross neither a node nor a name.
Block flank(std::span<const LayoutNode> nodes, const Members& members) {
  Block block = stacked(nodes, members, members.size(), {0, kFlankStep}, false);
  if (members.empty()) return block;
  block.box = {{-kNameBeside, -kFlankStep / 2}, block.nodes.back().at + Point{kFlankStep / 2, kFlankStep / 2}};
  return block;
}

Block framed_together(Block block) {
  if (block.nodes.size() < 2) return block;
  block.box = {block.box.min - Point{0, 4}, block.box.max + Point{0, 4}};
  block.areas.push_back({{}, true, block.box});
  return block;
}

/// Links within a column curve to one side (1 is left), to clear the nodes and names between their ends.
void bow(Layout& layout, const Members& column, float side, std::size_t least_apart) {
  for (std::size_t upper = 0; upper < column.size(); ++upper)
    for (std::size_t lower = upper + least_apart; lower < column.size(); ++lower) {
      const Point way = layout.nodes[column[lower]] - layout.nodes[column[upper]];
      if (way.x == 0) layout.detours.set(column[upper], column[lower], side * std::min(Detours::kFurthest, 70 / way.y));
    }
}

/// Lines up the blocks along one axis, centred on the other.
Block in_line(std::initializer_list<Block> blocks, bool down, float gap) {
  Block all;
  float at = 0;
  for (const Block& b : blocks) {
    if (b.nodes.empty()) continue;
    all.add(b, down ? Point{-b.box.centre().x, at - b.box.min.y} : Point{at - b.box.min.x, -b.box.centre().y});
    at += (down ? b.box.size().y : b.box.size().x) + gap;
  }
  return all;
}

void add_shelves_apart(Layout& layout, const Members& keepers, Point size, std::size_t rows, bool down) {
  const std::size_t high = rows_for(keepers.size(), 6);
  const Point step = size + Point{kBetweenShelves, kBetweenShelves};
  const float height = step.y * static_cast<float>(std::min(high, keepers.size()));
  const Point origin = down ? Point{layout.box.centre().x - size.x / 2, layout.box.max.y + 24}
                            : Point{layout.box.max.x + 24, layout.box.centre().y - height / 2};
  for (std::size_t i = 0; i < keepers.size(); ++i) {
    const std::size_t column = i / high;
    const Point min = origin + Point{step.x * static_cast<float>(column), step.y * static_cast<float>(i % high)};
    layout.shelves.push_back({keepers[i], {min, min + size}, rows, true});
    if (rows > 0) layout.box = layout.box.joined(layout.shelves.back().box);
  }
}

/// In rows that fill the width of the layout. A row of calls is wide already, and shelves beside it would shrink it further.
void add_shelves_below(Layout& layout, const Members& keepers, Point size, std::size_t rows) {
  if (keepers.empty()) return;
  const Box above = layout.box;
  const auto fitting = static_cast<std::size_t>(above.size().x / (size.x + kBetweenShelves));
  const std::size_t across = std::clamp<std::size_t>(fitting, 1, keepers.size());
  const float widest = above.size().x / static_cast<float>(across) - kBetweenShelves;
  if (rows > 0) size = size * std::clamp(widest / size.x, 1.0f, 1.5f);
  const Point step = size + Point{kBetweenShelves, kBetweenShelves};
  const Point origin{above.centre().x - step.x * static_cast<float>(across) / 2, above.max.y + 2 * kBetweenShelves};
  for (std::size_t i = 0; i < keepers.size(); ++i) {
    const std::size_t row = i / across;
    const Point min = origin + Point{step.x * static_cast<float>(i % across), step.y * static_cast<float>(row)};
    layout.shelves.push_back({keepers[i], {min, min + size}, rows, true});
    if (rows > 0) layout.box = layout.box.joined(layout.shelves.back().box);
  }
}

}  // namespace

Layout lay_out_logs(std::span<const LayoutNode> nodes, Arrangement arrangement, float aspect, std::size_t logs,
                    float shelf_height) {
  const Parts parts = parts_of(nodes);
  // One keeper makes a thin strip when its clients stand beside it.
  const bool down = aspect < (parts.keepers.size() == 1 ? 1.15f : 0.8f);
  const std::size_t rows = std::min<std::size_t>(logs, parts.keepers.size() <= 3 ? 6 : 4);
  const float lines = static_cast<float>(rows + (rows < logs ? 1 : 0));
  const Point size =
      rows == 0 ? Point{}
                : Point{aspect > 1.25f ? 320.0f : 270.0f, std::max(96.0f, lines * kStripRoom + 8) * shelf_height};
  const auto placed = [](const LayoutNode& n) { return !n.region.empty() || !n.zone.empty() || !n.rack.empty(); };
  if (arrangement == Arrangement::region && !nodes.empty() && flows(nodes)) {
    Layout layout = lay_out(nodes, arrangement, aspect);
    // A square pane shows the row of calls small, and has height to spare for the names of the logs.
    const float taller = aspect > 1.25f || down ? 1.0f : 1.3f;
    add_shelves_below(layout, parts.keepers, {size.x, (size.y + kStripRoom) * taller}, rows);
    return layout;
  }
  if (arrangement != Arrangement::region || parts.keepers.empty() || std::any_of(nodes.begin(), nodes.end(), placed)) {
    Layout layout = lay_out(nodes, arrangement, aspect);
    // A larger layout is zoomed out further, so its shelves are scaled up to compensate.
    const float scale = std::clamp(layout.box.size().y / 420, 1.2f, 2.5f);
    add_shelves_apart(layout, parts.keepers, (size + Point{0, kStripRoom}) * scale, rows, down);
    return layout;
  }
  const Point step{size.x + kCell, std::max(kCell, size.y + kBetweenShelves)};
  Block keepers = stacked(nodes, parts.keepers, rows_for(parts.keepers.size(), 6), step, false);
  const auto shelf_at = [&](Point node) {
    const Point min = node + Point{kShelfFromNode, 12 - size.y / 2};
    return Box{min, min + size};
  };
  for (const Block::Place& place : keepers.nodes) keepers.box = keepers.box.joined(shelf_at(place.at));
  const auto clients = [&](const Members& members, std::size_t usual) {
    return stacked(nodes, members, rows_for(members.size(), usual), {84, 92}, down);
  };
  const bool flanked = !down && parts.writers.size() + parts.controllers.size() <= kLongestFlank;
  Block before =
      flanked ? in_line({flank(nodes, parts.writers), framed_together(flank(nodes, parts.controllers))}, true, 16)
              : in_line({clients(parts.writers, 4), clients(parts.controllers, 4)}, !down, 12);
  // Room for the links that fan out, and for those between the keepers.
  if (!down) before.box.max.x += parts.keepers.size() > 1 && aspect > 1.25f ? 64.0f : 20.0f;
  for (Block::Place& place : before.nodes) place.name_above = down;
  if (down) before.box = {before.box.min - Point{0, 32}, before.box.max - Point{0, 12}};
  Layout layout =
      layout_of(in_line({before, keepers, clients(parts.readers, 4), clients(parts.others, 4)}, down, 12), nodes);
  for (const Block::Place& place : before.nodes) layout.name_left[place.node] = flanked;
  bow(layout, parts.keepers, 1, 1);
  if (flanked) bow(layout, parts.controllers, -1, 2);
  for (const std::size_t node : parts.keepers)
    layout.shelves.push_back({node, shelf_at(layout.nodes[node]), rows, false});
  return layout;
}

}  // namespace netsplit
