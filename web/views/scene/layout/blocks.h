#pragma once
#include <cstddef>
#include <numbers>
#include <span>
#include <string_view>
#include <vector>

#include "web/views/scene/layout/layout.h"

namespace netsplit {

inline constexpr float kPi = std::numbers::pi_v<float>;
inline constexpr float kCell = 100;  ///< a node and its name

using Members = std::vector<std::size_t>;

/// A part of the scene around its own origin, to be moved into place.
struct Block {
  struct Place {
    std::size_t node;
    Point at;
    bool name_above;
  };
  std::vector<Place> nodes;
  std::vector<LayoutCluster> clusters;
  std::vector<std::size_t> cluster_of;  ///< by position in `nodes`
  std::vector<LayoutArea> areas;
  Box box{};
  bool round = false;
  bool has_clients = false;

  void add(const Block& o, Point by);
  /// Left becomes right if it has clients, which puts them on the right of their servers.
  Block with_clients_on_the_right() const;
  /// Moves the origin to the middle.
  void centre();
};

/// Nodes of one role at these places. `ring`: those in its upper half have their names above them.
Block block_of(std::string_view role, const Members& members, const std::vector<Point>& places, bool ring);
/// Nodes that belong together: a ring of a few, a disc of many.
Block cluster(std::span<const LayoutNode> nodes, const Members& members);
/// The layout in which this block is the whole scene.
Layout layout_of(Block scene, std::span<const LayoutNode> nodes);

}  // namespace netsplit
