#pragma once
#include <map>
#include <string>
#include <utility>

#include "core/protocols/kubernetes/controllers/controller.h"
#include "core/protocols/kubernetes/objects/policies.h"

// Recounts the usage of each ResourceQuota (pkg/controller/resourcequota); admission only ever adds to it. No charge is lost: a
// pod is stored just before its charge, so a cache that has the charge has the pod, and a write from an older cache conflicts.
// Simplified: only pods count, there are no scopes, and a pod that is stuck in terminating is released without a resync's delay.
namespace netsplit::kubernetes {

struct QuotaController {
  static constexpr std::string_view kName = "resourcequota-controller";
  /// The pods of a namespace, counted once and then updated with each change.
  struct Tally {
    Quota used;
    std::map<std::pair<Time, Uid>, Stanza> leaving;  ///< The specs of terminating pods, by when they stop counting.

    void add(const Stanza& pod, std::int64_t sign);
    /// `sign` is 1 or -1.
    void count(const Ref& pod, std::int64_t sign);
    bool operator==(const Tally&) const = default;
  };

  std::map<std::string, Tally> tallies;  ///< For the namespaces that have a quota.

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const QuotaController&) const = default;
};

}  // namespace netsplit::kubernetes
