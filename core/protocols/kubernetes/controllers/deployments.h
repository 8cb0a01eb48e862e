#pragma once
#include "core/protocols/kubernetes/controllers/ownership.h"

// Keeps a ReplicaSet for each template that a Deployment has had, and moves the replicas to the current template's set.
// Follows pkg/controller/deployment (rolling.go, recreate.go, sync.go, progress.go).
// Simplified: the status has no conditions, only the reason of Progressing.
namespace netsplit::kubernetes {

/// How many pods a rollout may have above the Deployment's replicas, and how many replicas may be unavailable.
struct Fenceposts {
  std::int64_t surge = 0;
  std::int64_t unavailable = 0;
  bool operator==(const Fenceposts&) const = default;
};
Fenceposts fenceposts_of(const UpdateStrategy& strategy, std::int64_t replicas);

struct DeploymentController {
  static constexpr std::string_view kName = "deployment-controller";
  Adoption adoption{Kind::deployment, Kind::replica_set};

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const DeploymentController&) const = default;
};

}  // namespace netsplit::kubernetes
