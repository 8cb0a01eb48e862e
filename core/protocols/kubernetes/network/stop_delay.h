#pragma once
#include <algorithm>
#include <chrono>

#include "core/contracts/spec_roles.h"
#include "core/protocols/kubernetes/network/ingress.h"
#include "core/protocols/kubernetes/node/worker_node.h"

namespace netsplit::kubernetes {

/// For how long requests still go to a pod after it has left the endpoints, and the setting that decides it.
struct StopDelay {
  Duration time{};
  std::string_view setting;

  explicit StopDelay(const WorldSpec& spec) {
    const auto consider = [this](Duration delay, std::string_view name) {
      if (delay > time) setting = name;
      time = std::max(time, delay);
    };
    for_each_of<WorkerNode>(
        spec, [&](NodeId, const WorkerNode& node) { consider(node.config.network.sync_time, "iptables_sync_time"); });
    for_each_of<Ingress>(spec, [&](NodeId, const Ingress& ingress) {
      consider(ingress.config.propagation, "the ingress's propagation");
    });
  }

  /// A preStop sleep that outlasts it, with room for the control plane and for kube-proxy's period.
  Duration sufficient_sleep() const {
    return std::max<Duration>(5s, std::chrono::ceil<std::chrono::seconds>(time) + 2s);
  }
};

}  // namespace netsplit::kubernetes
