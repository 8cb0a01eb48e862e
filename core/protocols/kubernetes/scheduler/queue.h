#pragma once
#include <array>
#include <map>
#include <set>
#include <string>

#include "core/protocols/kubernetes/scheduler/attempt.h"

// The pods that have no node yet (pkg/scheduler/backend/queue). Moments are on the clock that never jumps.
// Simplified: an event wakes all pods that a filter which it concerns has refused; there are no hints for single pods.
namespace netsplit::kubernetes::scheduling {

struct Queue {
  /// `assumed`: it counts as being on `node`, while its binding is on the way.
  enum class Stage : std::uint8_t { active, backing_off, unschedulable, assumed };
  struct Entry {
    Ref pod;
    Stage stage = Stage::assumed;
    Time since{};  ///< when it came, or failed last
    Time backed_off{};
    Time due{};  ///< when it becomes active by itself
    std::int64_t failures = 0;
    Unfit refused = 0;
    std::string nominated;
    std::string node;
    bool operator==(const Entry&) const = default;
  };

  std::map<Uid, Entry> entries;
  std::set<std::array<std::int64_t, 3>> active;  ///< by priority, time and uid
  std::set<std::pair<Time, Uid>> dues;
  std::map<Unfit, std::set<Uid>> unschedulable;  ///< by what has refused them

  /// Null when it is not in it.
  Entry* find(Uid uid);
  /// REQUIRES: there is an active one.
  Entry& first() { return entries.find((*active.begin())[2])->second; }
  /// Takes it from where it waits. An entry is in no list while it is `assumed`.
  void move(Entry& entry, Stage stage, Time due = {});
  /// An unschedulable one becomes active when its back-off is over.
  void wake(Entry& entry);
  void wake_all(Unfit concerned);
  /// Activates those that are due, and gives when the next one is.
  Time advance(Time now);
  std::int64_t count_unschedulable() const;
  bool operator==(const Queue&) const = default;
};

}  // namespace netsplit::kubernetes::scheduling
