#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/describer.h"
#include "core/base/ids.h"
#include "core/base/shared.h"
#include "core/base/time.h"

// Clocks that count what has happened instead of measuring how long it took: small values that any role can hold, keep on
// disk and send along. Which of two events came first is what they are asked; an event `happened before` another one if it
// is earlier on the same node, or was heard of by message (Lamport, "Time, clocks, and the ordering of events in a
// distributed system", CACM 1978).
namespace netsplit {

/// Lamport 1978, "Logical clocks", rules IR1 and IR2: what happened before has the smaller number. The converse does not
/// hold: of two numbers nobody can tell whether one event knew of the other.
struct LamportClock {
  std::uint64_t count = 0;

  std::uint64_t tick() { return ++count; }
  /// Something was heard that is numbered so. The event of hearing ticks by itself.
  void merge(std::uint64_t other) { count = other > count ? other : count; }
  bool operator==(const LamportClock&) const = default;
};

enum class ClockOrder : std::uint8_t { equal, before, after, concurrent };

/// How many events of each node are known (Fidge, "Timestamps in message-passing systems that preserve the partial
/// ordering", 1988; Mattern, "Virtual time and global states of distributed systems", 1989). Tells exactly
/// what happened before what, and what was concurrent.
struct VectorClock {
  std::vector<std::pair<NodeId, std::uint64_t>> counts;  ///< by node; who is missing has had none

  std::uint64_t of(NodeId node) const;
  std::uint64_t tick(NodeId self);
  void raise(NodeId node, std::uint64_t count);  ///< to at least that
  void merge(const VectorClock& other);
  /// Every event that `other` knows is known here.
  bool covers(const VectorClock& other) const;
  /// What this one is to the other: `before` means that it happened before it.
  ClockOrder compare(const VectorClock& other) const;
  std::string text(const Describer& d) const;  ///< "r1:3 r2:1"
  std::uint32_t wire_bytes() const { return 4 + 10 * static_cast<std::uint32_t>(counts.size()); }
  bool operator==(const VectorClock&) const = default;
};

/// What each node is known to know (Wuu and Bernstein, "Efficient solutions to the replicated log and dictionary
/// problems", PODC 1984: the time table). What everybody has need not be told or kept any longer.
struct MatrixClock {
  std::vector<std::pair<NodeId, Shared<VectorClock>>> rows;  ///< by node

  const VectorClock& of(NodeId node) const;
  VectorClock& row(NodeId node);  ///< valid until the matrix is copied or gets another row
  /// What the other one knows about others is known here, too. What a node has itself it counts itself.
  void merge(const MatrixClock& other, NodeId self);
  bool all_have(std::span<const NodeId> nodes, NodeId whose, std::uint64_t count) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const MatrixClock&) const = default;
};

/// A reading of a hybrid clock: close to the time on the wall, and a count for what happens within one reading of it.
struct HybridTime {
  Time wall{};
  std::uint64_t count = 0;
  bool operator==(const HybridTime&) const = default;
};
inline bool operator<(const HybridTime& a, const HybridTime& b) {
  return a.wall != b.wall ? a.wall < b.wall : a.count < b.count;
}

/// Kulkarni, Demirbas, Madappa, Avva and Leone, "Logical physical clocks", OPODIS 2014, figure 5: as good as Lamport's for
/// telling what happened before, and never further ahead of the time on the wall than some node's wall clock was.
struct HybridClock {
  HybridTime last;

  HybridTime tick(Time now);                            ///< a local event, or one of sending
  HybridTime merge(const HybridTime& other, Time now);  ///< one of receiving
  bool operator==(const HybridClock&) const = default;
};

}  // namespace netsplit
