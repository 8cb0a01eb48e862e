#pragma once
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "core/protocols/kubernetes/scheduler/plugins.h"

namespace netsplit::kubernetes::scheduling {

/// Pods with the same key fit on the same nodes.
std::uint64_t equivalence_key_of(const Object& pod);

/// Tries out placements within one scan, on a copy of the node index that is made at the first change.
struct Simulation {
  struct Move {
    Uid pod = 0;
    std::string node;
  };
  const NodeIndex& real;
  const Cache& cache;
  std::optional<NodeIndex> copy;
  std::vector<Move> moves;
  std::map<std::uint64_t, std::size_t> last_fit;  ///< By equivalence key: where the next search begins.
  Uid last_simulated_uid = 0;

  const NodeIndex& now() const { return copy ? *copy : real; }
  NodeIndex& node_index() { return copy ? *copy : copy.emplace(real); }
  /// Adds a node with the pods that DaemonSets will give it. These pods count as moves.
  Slot add_node(const Ref& node);
  void put(const Ref& pod, const std::string& node);
  /// Puts the pod on the first of these nodes that the filters allow. Returns false if there is none.
  bool place(const Ref& pod, std::span<const Slot> nodes);
  /// Undoes all moves but the first `kept`.
  void undo(std::size_t kept);
  /// Removes a node if all of its pods that need eviction fit elsewhere.
  bool remove_node(const std::string& name);
};

/// What the machines of a group could do for pods that fit nowhere.
struct Estimate {
  std::size_t machines = 0;
  std::vector<Ref> helped;
  std::int64_t waste = 0;  ///< Thousandths of the machines' CPU that would stay free, plus thousandths of their memory.
  std::map<std::uint64_t, std::vector<std::string>> refusals;  ///< By equivalence key.
};
/// Packs `pods`, given largest first, by first fit. `spares` are the nodes that it may add, in order. Leaves the simulation
/// unchanged.
Estimate estimate(Simulation& simulation, std::span<const Ref> pods, std::span<const Ref> spares);

}  // namespace netsplit::kubernetes::scheduling
