#include "web/views/scene/paint/fitted_layout.h"

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

constexpr float kLargeEnoughZoom = 0.6f;
constexpr float kWorthAnotherShape = 1.15f;  ///< by so much it must be drawn larger
constexpr std::size_t kMostFittedNodes = 60;
constexpr Point kAroundPicture{12, 30};  ///< pixels for the margins and a line of the legend

}  // namespace

Layout lay_out_to_fit(const World& world, const Scenario& scenario, Point stage, const LessonPicture* picture) {
  const Point room{std::max(64.0f, stage.x - kAroundPicture.x), std::max(64.0f, stage.y - kAroundPicture.y)};
  Layout best = lay_out_system(world, scenario, stage.x / std::max(1.0f, stage.y), picture);
  // A stage that is large enough for it keeps its direction: from left to right, or downwards.
  if (zoom_to_fit(best, room) >= kLargeEnoughZoom || best.seen() > kMostFittedNodes) return best;
  float to_beat = zoom_to_fit(best, room) * kWorthAnotherShape;
  for (const float shape : {1.5f, 1.0f, 0.65f, kStripAspect}) {
    Layout other = lay_out_system(world, scenario, shape, picture);
    if (zoom_to_fit(other, room) <= to_beat) continue;
    to_beat = zoom_to_fit(other, room);
    best = std::move(other);
  }
  return best;
}

}  // namespace netsplit
