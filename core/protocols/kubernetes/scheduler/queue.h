#pragma once
#include <array>
#include <map>
#include <set>
#include <string>

#include "core/protocols/kubernetes/scheduler/attempt.h"

// The pods that have no node yet (pkg/scheduler/backend/queue). Times are on the monotonic clock.
// Simplified: an event wakes all pods that were rejected by a filter that it affects; there are no hints for single pods.
namespace netsplit::kubernetes::scheduling {

struct Queue {
  /// `assumed`: the pod counts as being on `node` while its binding is in flight.
  enum class Stage : std::uint8_t { active, backing_off, unschedulable, assumed };
  struct Entry {
    Ref pod;
    Stage stage = Stage::assumed;
    Time since{};  ///< When the pod was queued, or last failed.
    Time backed_off{};
    Time due{};  ///< When the pod becomes active by itself.
    std::int64_t failures = 0;
    Unfit refused = 0;
    std::string nominated;
    std::string node;
    bool operator==(const Entry&) const = default;
  };

  std::map<Uid, Entry> entries;
  std::set<std::array<std::int64_t, 3>> active;  ///< by priority, time and uid
  std::set<std::pair<Time, Uid>> dues;
  std::map<Unfit, std::set<Uid>> unschedulable;  ///< By the filters that rejected them.

  /// Null if the pod is not queued.
  Entry* find(Uid uid);
  /// REQUIRES: some pod is active.
  Entry& first() { return entries.find((*active.begin())[2])->second; }
  /// Moves an entry to another stage. An entry is in no list while it is `assumed`.
  void move(Entry& entry, Stage stage, Time due = {});
  /// An unschedulable pod becomes active once its back-off is over.
  void wake(Entry& entry);
  void wake_all(Unfit concerned);
  /// Activates the pods that are due, and returns when the next one is.
  Time advance(Time now);
  std::int64_t count_unschedulable() const;
  bool operator==(const Queue&) const = default;
};

}  // namespace netsplit::kubernetes::scheduling
