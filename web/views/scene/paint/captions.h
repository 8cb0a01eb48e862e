#pragma once
#include <cstdint>
#include <vector>

#include "core/contracts/facts/table.h"
#include "web/model/nodes/standings.h"

namespace netsplit {

/// What the network shows at a node besides its standing.
struct Caption {
  /// What a small store holds, and how full a pool of connections is.
  std::vector<facts::Table::Text> gauges;
  bool has_sidecar = false;
  bool ejected = false;
};

class Captions {
 public:
  static constexpr std::size_t kMostNodes = 24;
  static constexpr std::size_t kMostNodesWithValues = 10;

  void follow(const World& world, const Standings& standings);
  const Caption& of(NodeId node) const;
  bool any_sidecar() const { return any_sidecar_; }

 private:
  void add_values(const World& world, NodeId node);

  std::vector<Caption> captions_;
  std::vector<std::uint64_t> editions_;
  bool too_many_keys_ = false;  ///< Once a store has had too many, none shows its values.
  bool any_sidecar_ = false;
};

}  // namespace netsplit
