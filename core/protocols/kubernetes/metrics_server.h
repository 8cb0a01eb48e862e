#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct MetricsServer {
  PodMetrics metrics;
  /// After each event, while the manager leads and has its cache.
  void settle(const ControllerConfig&, const Cache&, Outbox&) {}
  /// False when it is not for this part.
  bool receive(NodeId, const Value&, const Cache&, Outbox&) { return false; }
  bool timeout(Timer, const ControllerConfig&, const Cache&, Outbox&) { return false; }
  bool operator==(const MetricsServer&) const = default;
};

}  // namespace netsplit::kubernetes
