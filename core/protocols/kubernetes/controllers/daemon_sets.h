#pragma once
#include "core/protocols/kubernetes/controllers/ownership.h"

// Keeps a pod on each node that a DaemonSet may run on. The scheduler binds it: the pod names its node in its affinity.
// Follows pkg/controller/daemon (daemon_controller.go, update.go).
// Simplified: no count of misscheduled pods, and nodes are updated in the order of their names.
namespace netsplit::kubernetes {

struct DaemonSetController {
  static constexpr std::string_view kName = "daemonset-controller";
  struct Daemon {
    Ref pod;
    Time ready_since = kForever;
    bool updated = false;
    bool terminating = false;
    bool finished = false;
    bool operator==(const Daemon&) const = default;
  };
  /// A node, as one DaemonSet sees it.
  struct Slot {
    bool exists = false;
    bool should_run = false;
    bool may_stay = false;     ///< A NoSchedule taint keeps new pods off, but leaves running ones.
    std::vector<Daemon> pods;  ///< Bound pods first, then by age.
    std::int64_t failures = 0;
    Time last_failure{};  ///< Monotonic clock.
    bool operator==(const Slot&) const = default;
  };
  /// The nodes and pods of one DaemonSet. Rebuilt for each generation, and updated change by change in between.
  struct Layout {
    Uid uid = 0;
    std::int64_t generation = 0;
    std::string hash;
    PodTemplate pod;  ///< With the hash label and the automatic tolerations.
    std::map<std::string, Slot> slots;
    bool operator==(const Layout&) const = default;
  };

  Adoption adoption{Kind::daemon_set, Kind::pod};
  std::map<Key, Layout> layouts;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const DaemonSetController&) const = default;
};

}  // namespace netsplit::kubernetes
