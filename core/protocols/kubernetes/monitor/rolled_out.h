#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/protocols/kubernetes/claims.h"
#include "core/protocols/kubernetes/client/cache.h"
#include "core/sim/role.h"

namespace netsplit::kubernetes {

/// Why `kubectl rollout status` would still wait for one of the workloads; empty if all are rolled out.
std::string unfinished_rollout(const Cache& store);

class RolledOut {
 public:
  static constexpr const Label* kClaim = &kRolledOut;
  static constexpr const char* kDoc =
      "Every Deployment, StatefulSet and DaemonSet has all its pods, updated and available.";
  explicit RolledOut(std::span<const NodeId> members) : members_(members.begin(), members.end()) {}
  bool observe(NodeId changed, const Role& role);
  std::string missing() const { return missing_; }

 private:
  std::vector<NodeId> members_;
  Revision judged_ = 0;
  std::string missing_ = "the store had no workload";
};

}  // namespace netsplit::kubernetes
