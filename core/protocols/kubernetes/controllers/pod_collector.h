#pragma once
#include <map>
#include <string>
#include <utility>

#include "core/protocols/kubernetes/controllers/controller.h"

// Force-deletes the pods that no kubelet will remove (pkg/controller/podgc): those of a deleted Node, those that are terminating
// on a node that is not ready and has the out-of-service taint, and the oldest when too many have finished.
// Simplified: after the quarantine it trusts its cache that the Node is gone.
namespace netsplit::kubernetes {

struct PodCollector {
  static constexpr std::string_view kName = "pod-garbage-collector-controller";
  static constexpr std::size_t kTerminatedKept = 12'500;

  std::map<std::string, Time> quarantine;          ///< End times, for node names that have pods but no Node.
  std::map<std::pair<bool, Uid>, Key> terminated;  ///< In order of deletion: evicted pods first, then by age.

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const PodCollector&) const = default;
};

}  // namespace netsplit::kubernetes
