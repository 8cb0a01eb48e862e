#include "web/views/scene/paint/fitted_layout.h"

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

constexpr float kLargeEnoughZoom = 0.75f;
constexpr float kWorthAnotherShape = 1.15f;  ///< by so much it must be drawn larger
constexpr std::size_t kMostFittedNodes = 60;
constexpr Point kAroundPicture{12, 30};  ///< pixels for the margins and a line of the legend

/// Widens the layout until the names on the left of its nodes lie within it.
void make_room_on_the_left(Layout& layout, const World& world, Point room) {
  constexpr float kLetter = 6.5f;
  constexpr float kBesideName = 20;
  constexpr std::size_t kLongestName = 12;
  for (int round = 0; round < 3; ++round) {
    const float zoom = zoom_to_fit(layout, room);
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
      if (!layout.name_left[i] || layout.radii[i] <= 0) continue;
      const auto letters = static_cast<float>(std::min(world.host(node_id(i)).name.size(), kLongestName));
      layout.box.min.x = std::min(layout.box.min.x, layout.nodes[i].x - (letters * kLetter + kBesideName) / zoom);
    }
  }
}

/// Whether each row of a shelf is high enough for the name of its log, even below a badge.
bool names_its_logs(const Layout& layout, Point room) {
  constexpr float kRow = 13;
  constexpr float kTitleOrCount = 15;
  constexpr float kBadgeRoom = 30;
  if (layout.shelves.empty() || layout.shelves.front().rows == 0) return true;
  room.y -= kBadgeRoom;
  const Layout drawn = stretched(layout, room);
  const LayoutShelf& shelf = drawn.shelves.front();
  return shelf.box.size().y * zoom_to_fit(drawn, room) >=
         kRow * static_cast<float>(shelf.rows) + 6 + (shelf.apart ? kTitleOrCount : 0);
}

}  // namespace

Layout lay_out_to_fit(const World& world, const Scenario& scenario, Point stage, std::size_t logs,
                      const LessonPicture* picture) {
  constexpr float kLeastReadableZoom = 0.28f;
  const Point room{std::max(64.0f, stage.x - kAroundPicture.x), std::max(64.0f, stage.y - kAroundPicture.y)};
  float aspect = stage.x / std::max(1.0f, stage.y);
  Layout best = lay_out_system(world, scenario, aspect, logs, 1, picture);
  if (zoom_to_fit(best, room) >= kLargeEnoughZoom || best.seen() > kMostFittedNodes) return best;
  make_room_on_the_left(best, world, room);
  const auto made = [&](float shape, float shelf_height) {
    Layout layout = lay_out_system(world, scenario, shape, logs, shelf_height, picture);
    make_room_on_the_left(layout, world, room);
    return layout;
  };
  float to_beat = zoom_to_fit(best, room) * kWorthAnotherShape;
  // A stage that is large enough for it keeps its direction: from left to right, or downwards.
  if (zoom_to_fit(best, room) < 0.6f)
    for (const float shape : {1.5f, 1.0f, 0.65f, kStripAspect}) {
      Layout other = made(shape, 1);
      if (zoom_to_fit(other, room) <= to_beat) continue;
      to_beat = zoom_to_fit(other, room);
      aspect = shape;
      best = std::move(other);
    }
  if (names_its_logs(best, room)) return best;
  for (const float shelf_height : {1.25f, 1.5f, 2.0f, 2.5f})
    if (Layout taller = made(aspect, shelf_height);
        names_its_logs(taller, room) && zoom_to_fit(taller, room) >= kLeastReadableZoom)
      return taller;
  return best;
}

}  // namespace netsplit
