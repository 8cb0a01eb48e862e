#pragma once
#include <string>
#include <vector>

#include "core/protocols/kubernetes/controllers/controller.h"
#include "core/protocols/kubernetes/objects/policies.h"

// How many pods one metric asks for (pkg/controller/podautoscaler/replica_calculator.go). Pods that are unready or have no metric
// are assumed to use whatever makes the change smaller. Ratios are exact here; Kubernetes uses floating point.
namespace netsplit::kubernetes {

struct ReplicaProposal {
  std::int64_t replicas = 0;
  std::int64_t current = 0;  ///< The metric of the ready pods, in the target's unit.
  std::string error;         ///< Set if there is no proposal.
};

/// `now` is the wall clock.
ReplicaProposal propose_replicas(const AutoscalerSpec::Metric& metric, std::int64_t replicas,
                                 const std::vector<Ref>& pods, const PodMetrics& metrics,
                                 const ControllerConfig& config, Time now);

}  // namespace netsplit::kubernetes
