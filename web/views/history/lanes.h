#pragma once
#include <cstdint>
#include <vector>

#include "core/timeline/timeline.h"

namespace netsplit {

/// The operations of a client one after another. A client that has several under way at once has several lanes.
struct Lane {
  NodeId client = kNobody;
  std::uint32_t number = 0;  ///< of this client's lanes, from 0 on
  std::vector<OpId> operations;
  std::vector<OpId> failures = {};  ///< Those that failed or have an unknown outcome, without the last operation.
};

/// Puts the operations of a run into lanes, while it grows.
class Lanes {
 public:
  void follow(const Timeline& timeline);
  /// By client, in the order of their nodes.
  const std::vector<Lane>& lanes() const { return lanes_; }

 private:
  void take(const Recorder& recorder, const Operation& op);

  std::vector<Lane> lanes_;
  OpId seen_ = 0;
  std::uint64_t future_ = 0;  ///< which of the run's futures was read
};

/// An operation, or several that are too close together to tell apart.
struct OperationGroup {
  const Operation* first = nullptr;
  Time end{};
  std::size_t count = 1;
  std::size_t failures = 0;
};

/// The operations of a lane between two moments, from left to right. Those that all end within `least` are one group, so the cost
/// does not grow with their number. Adjacent groups are joined, unless only one of them has failures.
std::vector<OperationGroup> groups_of(const Lane& lane, const Recorder& recorder, Time from, Time to, Duration least);

}  // namespace netsplit
