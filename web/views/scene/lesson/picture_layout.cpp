#include "web/views/scene/lesson/picture_layout.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/catalog.h"
#include "web/views/scene/layout/blocks.h"

namespace netsplit {
namespace {

using PictureShape = LessonPicture::Shape;

struct PlacedGroup {
  std::string name;
  Members members;
  bool round = false;
  Point cells{};  ///< The columns and rows that it needs.
};

std::vector<PlacedGroup> groups_of(const LessonPicture& picture, const World& world) {
  std::vector<PlacedGroup> groups;
  std::set<NodeId> taken{kNobody};
  for (const LessonPicture::Group& group : picture.groups) {
    Members members;
    for (const std::string& name : group.nodes)
      if (picture.shows(name) && taken.insert(world.find(name)).second) members.push_back(index_of(world.find(name)));
    if (!members.empty()) groups.push_back({group.name, std::move(members)});
  }
  return groups;
}

/// A chain's groups are columns, and lanes are rows. In a ring or a star, the largest group has that shape.
void shape_groups(std::vector<PlacedGroup>& groups, PictureShape shape) {
  constexpr float kLongestColumn = 4;
  const auto largest = std::max_element(
      groups.begin(), groups.end(), [](const auto& a, const auto& b) { return a.members.size() < b.members.size(); });
  largest->round = (shape == PictureShape::ring || shape == PictureShape::star) && largest->members.size() > 2;
  for (PlacedGroup& group : groups) {
    const auto count = static_cast<float>(group.members.size());
    const float columns =
        shape == PictureShape::lanes || groups.size() == 1 ? count : std::ceil(count / kLongestColumn);
    const float across = count < 4 ? 2.2f : std::max(3.0f, count / kPi + 1);
    group.cells = group.round ? Point{across, across} : Point{columns, std::ceil(count / columns)};
  }
}

/// The centre of a member's cell, as shares of the group's room.
Point place_in(const PlacedGroup& group, std::size_t member, bool has_hub) {
  if (!group.round) {
    const auto rows = static_cast<std::size_t>(group.cells.y);
    const std::size_t column = member / rows;
    return {(static_cast<float>(column) + 0.5f) / group.cells.x,
            (static_cast<float>(member % rows) + 0.5f) / group.cells.y};
  }
  const Point centre{0.5f, 0.5f};
  if (has_hub && member == 0) return centre;
  const std::size_t first = has_hub ? 1 : 0;
  const auto count = static_cast<float>(group.members.size() - first);
  // The first stands on the left, towards the clients.
  return on_circle(centre, 0.5f - 0.45f / group.cells.x, kPi + 2 * kPi * static_cast<float>(member - first) / count);
}

}  // namespace

Layout lay_out_picture(const LessonPicture& picture, const World& world, Point stage) {
  constexpr Point kRoomyCell{104, 112};
  constexpr float kAboveName = 20;  // pixels by which a disc stands above the middle of its cell
  std::vector<PlacedGroup> groups = groups_of(picture, world);
  assert(!groups.empty());
  shape_groups(groups, picture.shape);
  const bool lanes = picture.shape == PictureShape::lanes;
  Point cells;
  for (const PlacedGroup& group : groups)
    cells = lanes ? Point{std::max(cells.x, group.cells.x), cells.y + 1}
                  : Point{cells.x + group.cells.x, std::max(cells.y, group.cells.y)};
  const float margins = stage.x < 420 || stage.y < 300 ? 12.0f : 48.0f;
  const Point room{std::max(64.0f, stage.x - margins), std::clamp(stage.y - margins, 64.0f, 230 * cells.y)};
  const float zoom = std::clamp(std::min(room.x / cells.x / kRoomyCell.x, room.y / cells.y / kRoomyCell.y), 0.5f, 1.5f);
  const Point whole = room * (1 / zoom);
  const float lift = std::min(kAboveName, room.y / cells.y / 6) / zoom;

  Block all;
  Point corner;
  for (const PlacedGroup& group : groups) {
    const Point size = lanes ? Point{whole.x, whole.y / cells.y} : Point{whole.x * group.cells.x / cells.x, whole.y};
    const float title = group.name.empty() ? 0 : 12 / zoom;
    std::vector<Point> places;
    for (std::size_t i = 0; i < group.members.size(); ++i) {
      const Point share = place_in(group, i, picture.shape == PictureShape::star);
      places.push_back({share.x * size.x, title + share.y * (size.y - title) - lift});
    }
    all.add(block_of(group.name, group.members, places, false), corner);
    if (!group.name.empty()) all.areas.push_back({group.name, false, Box{corner, corner + size}.grown(-3)});
    (lanes ? corner.y : corner.x) += lanes ? size.y : size.x;
  }
  all.box = {{}, whole};
  std::vector<LayoutNode> nodes;
  for (const HostSpec& host : world.hosts()) {
    const RoleEntry* role = find_role(host.role_name);
    const bool absent = world.state(node_id(nodes.size())) == HostState::absent || !picture.shows(host.name);
    nodes.push_back({host.name, {}, {}, host.role_name, role && role->contract.empty(), {}, absent});
  }
  return layout_of(std::move(all), nodes);
}

}  // namespace netsplit
