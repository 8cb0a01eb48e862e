#pragma once
#include "core/protocols/kubernetes/controllers/ownership.h"

// Keeps one pod for each ordinal of a StatefulSet. A pod's name is its identity, so a pod is replaced only when it is gone: one
// that is terminating on an unreachable node is waited for. Follows pkg/controller/statefulset (stateful_set_control.go).
// Simplified: no volume claims, ordinals begin at 0, and an update replaces one pod at a time (no maxUnavailable).
namespace netsplit::kubernetes {

struct StatefulSetController {
  static constexpr std::string_view kName = "statefulset-controller";
  /// The fields of a pod that a sync needs.
  struct Member {
    Ref pod;
    std::uint64_t revision = 0;  ///< A hash of the name of the pod's ControllerRevision.
    Time ready_since = kForever;
    bool terminating = false;
    bool finished = false;
    bool operator==(const Member&) const = default;
  };
  using Members = std::map<std::int64_t, Member>;  ///< By ordinal.

  Adoption adoption{Kind::stateful_set, Kind::pod};
  std::map<Uid, Members> members;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const StatefulSetController&) const = default;
};

}  // namespace netsplit::kubernetes
