#pragma once
#include <map>
#include <vector>

#include "core/protocols/kubernetes/controllers/controller.h"

// Asks the kubelets what their pods have used (kubernetes-sigs/metrics-server). CPU is the difference between two answers, so a
// pod loses its metric when a container restarts or its node leaves a scrape out. A new container is measured from its start.
// Simplified: it runs inside the leading controller manager, and asks only about the pods of autoscalers' targets.
namespace netsplit::kubernetes {

struct MetricsServer {
  struct Point {
    Time at = kForever;  ///< On the pod's node's clock; kForever before the first sample.
    Duration cpu{};
    bool answered = false;  ///< Since the last scrape.
    bool operator==(const Point&) const = default;
  };

  PodMetrics metrics;
  std::map<Uid, Point> points;
  bool scraping = false;
  Duration resolution{};

  /// Call after each event, while the manager leads and its cache has synced.
  void settle(const ControllerConfig& config, const Cache& cache, Outbox& out);
  /// Returns false if the message is not a kubelet's usage report.
  bool receive(const Value& message, Outbox& out);
  bool timeout(Timer timer, const ControllerConfig& config, const Cache& cache, Outbox& out);
  bool operator==(const MetricsServer&) const = default;
};

/// The workload that an autoscaler scales; empty if it doesn't exist or cannot be scaled.
Ref target_of(const Object& autoscaler, const Cache& cache);
/// The pods that the target owns, directly or through ReplicaSets.
std::vector<Ref> pods_of_target(const Object& target, const Cache& cache);

}  // namespace netsplit::kubernetes
