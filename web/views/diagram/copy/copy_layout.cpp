#include <algorithm>
#include <cstdint>
#include <utility>

#include "web/base/words.h"
#include "web/views/diagram/copy/copy_scene.h"

namespace netsplit::diagram::copies {
namespace {

enum class Part : std::uint8_t { other, relay, holder, original };

struct Column {
  std::string group;
  std::vector<NodeId> nodes;
};

Part part_of(const Scene& scene, NodeId node) {
  const facts::Copy* copy = scene.history.of(node).copy.at(scene.moment.now);
  if (copy && scene.is_sorted && !scene.has_held(node)) return Part::relay;
  return !copy ? Part::other : copy->is_original ? Part::original : Part::holder;
}

/// Regions get frames if no region comes twice. Stacks stand side by side.
void add_by_region(const Scene& scene, const std::vector<NodeId>& nodes,
                   const std::function<void(NodeId, const std::string&, bool)>& add) {
  std::vector<std::string> regions;
  bool repeats = false;
  for (const NodeId node : nodes) {
    const std::string& region = scene.moment.world().host(node).region;
    if (!regions.empty() && regions.back() == region) continue;
    repeats = repeats || std::count(regions.begin(), regions.end(), region) > 0;
    if (!repeats) regions.push_back(region);
  }
  for (const NodeId node : nodes) {
    const facts::Copy* copy = scene.copy_of(node);
    add(node, repeats ? std::string() : scene.moment.world().host(node).region, copy && copy->count);
  }
}

/// A column ends where the group ends, where holders meet other nodes, and when it is full.
std::vector<Column> columns_of(const Scene& scene, const std::vector<NodeId>& shown, std::size_t most_rows) {
  const World& world = scene.moment.world();
  std::vector<Column> columns;
  const auto add = [&](NodeId node, const std::string& group, bool begins) {
    begins =
        begins || columns.empty() || columns.back().group != group || columns.back().nodes.size() == most_rows ||
        (world.state(node) != HostState::absent && part_of(scene, node) != part_of(scene, columns.back().nodes[0]));
    if (begins) columns.push_back({group, {}});
    columns.back().nodes.push_back(node);
  };
  for (const LessonPicture::Group& group : scene.subject.picture.groups) {
    bool begins = true;
    for (const std::string& name : group.nodes)
      if (const NodeId node = world.find(name); std::count(shown.begin(), shown.end(), node) > 0)
        add(node, group.name, std::exchange(begins, false));
  }
  if (columns.empty()) add_by_region(scene, shown, add);
  return columns;
}

void paint_group_frame(const Scene& scene, const std::string& name, const Box& box) {
  const Palette& colours = scene.canvas.colours();
  scene.canvas.box(box, {colours.region_fill, colours.region_line, 1, false, 10});
  scene.canvas.name_in({box.min + Point{8, 3}, {box.max.x - 4, box.min.y + 19}}, name, {colours.muted, 12, true});
}

void place_column(Scene& scene, const Column& column, const Box& box) {
  const auto rows = static_cast<float>(column.nodes.size());
  const float gap = std::clamp(box.size().y / rows / 6, 5.0f, 26.0f);
  const facts::Copy* copy = scene.history.of(column.nodes.front()).copy.at(scene.moment.now);
  const float tallest = !copy ? 132 : copy->count ? 340 : 104;
  const float height = std::min(tallest, (box.size().y + gap) / rows - gap);
  float top = box.centre().y - (rows * (height + gap) - gap) / 2;
  for (const NodeId node : column.nodes) {
    scene.nodes.push_back(node);
    const Point size{box.size().x, height};
    const bool is_bare = !scene.copy_of(node) && scene.accesses_of(node) == 0;
    scene.cards[node] = box_around({box.centre().x, top + height / 2},
                                   is_bare ? Point{std::min(size.x, 92.0f), std::min(height, 64.0f)} : size);
    top += height + gap;
  }
}

/// Leaves out the columns that do not fit. Returns the room that the others need.
Box fit_columns(const Scene& scene, std::vector<Column>& columns, Box room) {
  if (const auto most = static_cast<std::size_t>(std::max(1.0f, room.size().x / 66)); columns.size() > most) {
    std::size_t left_out = 0;
    while (columns.size() > most) {
      // Holders go last.
      const auto other = std::find_if(columns.rbegin(), columns.rend(), [&](const Column& column) {
        return part_of(scene, column.nodes[0]) == Part::other;
      });
      const auto gone = (other == columns.rend() ? columns.end() : other.base()) - 1;
      left_out += gone->nodes.size();
      columns.erase(gone);
    }
    scene.canvas.text(room.max - Point{0, 6}, trf("and {} more nodes", left_out),
                      {scene.canvas.colours().muted, 12, false, Type::Align::right});
    room.max.y -= 16;
  }
  const auto is_low = [&](const Column& column) {
    const facts::Copy* copy = scene.copy_of(column.nodes[0]);
    return column.nodes.size() == 1 && !(copy && copy->count);
  };
  if (std::all_of(columns.begin(), columns.end(), is_low))
    room = box_around(room.centre(), {room.size().x, std::min(room.size().y, 190.0f)});
  return room;
}

}  // namespace

Box lay_out_cards(Scene& scene, const std::vector<NodeId>& shown, const Box& whole) {
  constexpr float kPad = 7;
  constexpr float kTallest = 380;
  Box room = box_around(whole.centre(), {whole.size().x - 2, std::min(kTallest, whole.size().y - 2)});
  const float rows = std::clamp(room.size().y / 36, 1.0f, scene.is_default() ? 6.0f : 4.0f);
  std::vector<Column> columns = columns_of(scene, shown, static_cast<std::size_t>(rows));
  room = fit_columns(scene, columns, room);
  if (columns.empty()) return room;
  const auto is_named = [](const Column& column) { return !column.group.empty(); };
  const bool framed = room.size().y >= 110 && std::any_of(columns.begin(), columns.end(), is_named);
  const float pad = framed && !scene.canvas.is_narrow() ? kPad : framed ? 3.0f : 0.0f;
  // Two groups that meet get twice the gap, since a cut may run between them.
  std::vector<float> gaps;
  float all_gaps = 0;
  for (std::size_t i = 0; i + 1 < columns.size(); ++i) {
    const bool border = is_named(columns[i]) && is_named(columns[i + 1]) && columns[i].group != columns[i + 1].group;
    all_gaps += gaps.emplace_back(border ? 2.0f : 1.0f);
  }
  gaps.push_back(0);
  const auto count = static_cast<float>(columns.size());
  const float span = room.size().x - 2 * pad;
  const float gap = span / (count * (count > 4 || scene.canvas.is_narrow() ? 4.0f : 2.6f) + all_gaps);
  const float width = std::min(260.0f, (span - gap * all_gaps) / count);
  float left = room.centre().x - (width * count + gap * all_gaps) / 2;
  float group_left = left;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const bool in_frame = framed && is_named(columns[i]);
    const Box box{{left, room.min.y + (framed ? 22.0f : 0.0f)}, {left + width, room.max.y - pad}};
    place_column(scene, columns[i], box);
    left += width + gap * gaps[i];
    if (i + 1 < columns.size() && columns[i + 1].group == columns[i].group) continue;
    if (in_frame)
      paint_group_frame(scene, columns[i].group, {{group_left - pad, room.min.y}, {box.max.x + pad, room.max.y}});
    group_left = left;
  }
  return room;
}

}  // namespace netsplit::diagram::copies
