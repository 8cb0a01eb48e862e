#pragma once
#include <vector>

#include "core/base/ids.h"
#include "web/views/scene/layout/camera.h"
#include "web/views/scene/layout/layout.h"
#include "web/views/scene/layout/routes.h"

namespace netsplit {

/// The drawn path from each node to each other one. A path is computed on first use and cached until a node moves,
/// because there are many messages, few links, and the camera mostly rests.
class Ways {
 public:
  static constexpr std::size_t kMostKept = 256;  ///< nodes; among more, each way is worked out again

  /// Call once a frame. With many nodes, paths pass through the centres of clusters. Each layout needs its own Ways.
  void follow(const Layout& layout, const Camera& camera, const std::vector<Station>& stations, bool crowded);
  /// REQUIRES: both are nodes of `layout`, which is the one of `follow`.
  Curve between(const Layout& layout, NodeId from, NodeId to) const;

 private:
  Curve find(const Layout& layout, std::size_t from, std::size_t to) const;

  std::vector<Station> stations_;
  std::vector<Point> hubs_;  ///< of the clusters; empty unless crowded
  /// A cache, which is no part of this object's value.
  mutable std::vector<Curve> kept_;
  mutable std::vector<bool> known_;
};

}  // namespace netsplit
