#pragma once
#include <cstddef>
#include <span>
#include <vector>

#include "web/views/scene/layout/camera.h"
#include "web/views/scene/layout/layout.h"

namespace netsplit {

/// Where the tools that lie over the picture stand, and what is left for the picture.
struct Overlay {
  Box picture;
  Box tools;
  bool row = false;  ///< the tools stand side by side

  static constexpr float kGap = 4;    ///< between two tools
  static constexpr float kEdge = 12;  ///< between the tools and the pane's edge
  /// The place of the n-th tool, as large as `tool`.
  Point place(std::size_t n, float tool) const {
    const float on = static_cast<float>(n) * (tool + kGap);
    return tools.min + (row ? Point{on, 0} : Point{0, on});
  }
};

/// `count` tools, each `tool` large, stand in a corner of the pane where neither a node nor a name is when everything is
/// in sight; where there is none, the picture leaves the room of a column or a row.
/// `fixed` tools stay in the top right corner, so that they keep their place from one step of a lesson to the next.
Overlay place_overlay(const Box& pane, const Box& picture, const Layout& layout, std::size_t count, float tool,
                      bool fixed = false);

/// What each node takes with its name, while the camera looks like this.
std::vector<Box> cells(const Layout& layout, const Camera& camera);

/// The first of the places that none of the boxes overlaps; as many as there are when all are taken.
std::size_t first_free(std::span<const Box> places, std::span<const Box> taken);
/// The same, but a place is preferred that also keeps clear of regions, zones and the rings around nodes.
std::size_t best_free(std::span<const Box> places, std::span<const Box> taken, const Layout& layout,
                      const Camera& camera);

}  // namespace netsplit
