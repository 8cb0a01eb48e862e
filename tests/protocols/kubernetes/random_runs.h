#pragma once
#include <fmt/format.h>

#include "tests/protocols/kubernetes/lab.h"
#include "tests/protocols/random_runs.h"

namespace netsplit::kubernetes {

inline constexpr std::string_view kRandomManifests = R"(
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 5
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - {name: app, image: "web:v1", resources: {requests: {cpu: 200m}}, readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 3
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {terminationGracePeriodSeconds: 5, containers: [{name: app, image: "db:v1"}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: app, image: "agent:v1"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec:
  completions: 3
  backoffLimit: 100
  template: {spec: {restartPolicy: Never, containers: [{name: app, image: report}]}}
)";

/// Somebody changes images, scales, deletes pods and drains a node during the first 90 s.
inline std::string random_commands(Rng& rng) {
  std::string lines;
  for (std::uint64_t i = 0; i < 6; ++i) {
    const std::uint64_t at = 10'000 + rng.below(80'000);
    const std::uint64_t number = rng.below(8);
    const std::string requests[] = {
        fmt::format(R"("set_image": {{"object": "deploy/web", "image": "web:v{}"}})", number % 3),
        fmt::format(R"("set_image": {{"object": "sts/db", "image": "db:v{}"}})", number % 2),
        R"("rollout_restart": {"object": "ds/agent"})",
        R"("rollout_undo": {"object": "deploy/web"})",
        fmt::format(R"("scale": {{"object": "deploy/web", "replicas": {}}})", 2 + number),
        fmt::format(R"("scale": {{"object": "sts/db", "replicas": {}}})", 1 + number % 4),
        R"("delete": {"object": "pods", "selector": "app=web"})",
        R"("delete": {"object": "pod/db-0"})",
        R"("drain": {"object": "n1"})"};
    lines += fmt::format(R"({{"at": "{}ms", "do": "tell", "node": "kubectl", "request": {{{}}}}},)", at,
                         requests[rng.below(std::size(requests))]);
  }
  return lines;
}

/// A whole cluster with short timeouts. Any of its machines may crash, pause, be slow or be cut off, and all is repaired after 150 s.
/// Kubelets make their first list consistent: without that, Kubernetes itself can run two pods of one name.
inline std::string random_cluster(Rng& rng, std::string_view mutation) {
  static constexpr std::string_view kNodes[] = {"etcd1", "etcd2",  "etcd3",  "api1", "api2", "cm1",
                                                "cm2",   "sched1", "sched2", "n1",   "n2",   "n3"};
  const std::uint64_t seed = rng.below(1'000'000);
  const std::uint64_t lag = rng.below(3) * rng.below(1000);
  const std::uint64_t loss = rng.below(2);
  std::string faults = random_commands(rng);
  for (std::uint64_t cuts = rng.below(4); cuts-- > 0;) {
    const std::uint64_t at = 10'000 + rng.below(80'000);
    const std::string_view node = kNodes[rng.below(std::size(kNodes))];
    faults += fmt::format(R"({{"at": "{}ms", "do": "cut", "name": "cut{}", "from": "{}", "for": "{}s"}},)", at, cuts,
                          node, 1 + rng.below(59));
  }
  faults += random_faults(rng, kNodes, 8, 100'000);
  if (faults.ends_with(',')) faults.pop_back();
  return fmt::format(
      R"({{"version": 1, {}"seed": {}, "until": "150s", "defaults": {{"disk": {{"sync": "2ms"}}}}, "nodes": [
        {{"name": "etcd1..etcd3", "role": "kubernetes.etcd", "config": {{"heartbeat-interval": "400ms", "history": "20s", "snapshot-count": 100}}}},
        {{"name": "api1..api2", "role": "kubernetes.api_server", "config": {{"lag": "{}ms", "history": "10s",
          "default-unreachable-toleration": "5s", "default-not-ready-toleration": "5s"}}}},
        {{"name": "cm1..cm2", "role": "kubernetes.controller_manager", "config": {{"node-monitor-grace-period": "25s"}}}},
        {{"name": "sched1..sched2", "role": "kubernetes.scheduler"}},
        {{"name": "n1..n4", "role": "kubernetes.node", "config": {{"consistent_first_list": true}}}},
        {{"name": "kubectl", "role": "kubernetes.kubectl", "config": {{{}}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "10ms"]}}, "loss": 0.00{}, "duplicate": 0.01}}}}, "faults": [{}]}})",
      mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation), seed, lag,
      lab::manifests(kRandomManifests), loss * 3, faults);
}

}  // namespace netsplit::kubernetes
