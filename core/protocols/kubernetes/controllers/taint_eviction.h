#pragma once
#include <map>
#include <string>

#include "core/protocols/kubernetes/controllers/controller.h"

// Deletes the pods of a node with NoExecute taints when their tolerations run out (pkg/controller/tainteviction). It asks no
// disruption budget. A toleration counts from when this process saw the taint, so a new leader counts it from the beginning.
// Simplified: pods get no DisruptionTarget condition.
namespace netsplit::kubernetes {

struct TaintEvictionController {
  static constexpr std::string_view kName = "taint-eviction-controller";
  struct Eviction {
    Time due{};  ///< Monotonic clock.
    bool begun = false;
    bool operator==(const Eviction&) const = default;
  };

  std::map<std::string, std::map<Uid, Eviction>> tainted;  ///< By node name.
  std::int64_t evicted = 0;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const TaintEvictionController&) const = default;
};

}  // namespace netsplit::kubernetes
