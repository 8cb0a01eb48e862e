#pragma once
#include <map>

#include "core/protocols/kubernetes/controllers/controller.h"
#include "core/protocols/kubernetes/objects/policies.h"

// Works out how many evictions each PodDisruptionBudget allows (pkg/controller/disruption). The API server subtracts from that
// (registry.cpp). A status is written only if the budget is unchanged, so no eviction is forgotten.
// Simplified: a pod counts for all budgets that select it, and a change of an owner's replicas counts at once.
namespace netsplit::kubernetes {

struct DisruptionController {
  static constexpr std::string_view kName = "disruption-controller";
  /// A budget's pods, counted once and then updated with each change.
  struct Tally {
    struct Owned {
      Owner owner;
      std::int64_t pods = 0;
      bool operator==(const Owned&) const = default;
    };
    Stanza spec;
    std::int64_t pods = 0;
    std::int64_t healthy = 0;
    std::map<Uid, Owned> owners;
    std::string event_reason;  ///< The reason of the budget's last event.

    /// `sign` is 1 or -1. Returns false if the budget doesn't select the pod.
    bool count(const Ref& pod, std::int64_t sign);
    bool operator==(const Tally&) const = default;
  };

  std::map<Key, Tally> tallies;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const DisruptionController&) const = default;
};

}  // namespace netsplit::kubernetes
