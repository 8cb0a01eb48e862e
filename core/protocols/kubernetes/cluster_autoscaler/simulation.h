#pragma once
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "core/protocols/kubernetes/scheduler/plugins.h"

namespace netsplit::kubernetes::scheduling {

/// Pods with the same number fit in the same places.
std::uint64_t equivalence_key_of(const Object& pod);

/// "What if", within one scan: a copy of the nodes and their pods, which is made when it is first changed.
struct Simulation {
  struct Move {
    Uid pod = 0;
    std::string node;
  };
  const NodeIndex& real;
  const Cache& cache;
  std::optional<NodeIndex> copy;
  std::vector<Move> moves;
  std::map<std::uint64_t, std::size_t> last_fit;  ///< by likeness: where the next search begins
  Uid last_simulated_uid = 0;

  const NodeIndex& now() const { return copy ? *copy : real; }
  NodeIndex& node_index() { return copy ? *copy : copy.emplace(real); }
  /// With the pods that DaemonSets will give it. These are moves, too.
  Slot add_node(const Ref& node);
  void put(const Ref& pod, const std::string& node);
  /// On the first of these nodes that the filters allow. False if there is none.
  bool place(const Ref& pod, std::span<const Slot> nodes);
  /// Takes back all moves but the first so many.
  void undo(std::size_t kept);
  /// Removes a node if all its pods that need a place find one.
  bool remove_node(const std::string& name);
};

/// What the machines of a group could do for pods that fit nowhere.
struct Estimate {
  std::size_t machines = 0;
  std::vector<Ref> helped;
  std::int64_t waste = 0;  ///< thousandths of their CPU that would be left, plus those of their memory
  std::map<std::uint64_t, std::vector<std::string>> refusals;  ///< by likeness
};
/// First fit; the pods come with the largest first. `spares`: the nodes that it may add, in order. Leaves the simulation as it was.
Estimate estimate(Simulation& simulation, std::span<const Ref> pods, std::span<const Ref> spares);

}  // namespace netsplit::kubernetes::scheduling
