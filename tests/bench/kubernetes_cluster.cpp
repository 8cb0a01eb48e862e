#include <fmt/format.h>

#include "core/protocols/kubernetes/etcd/etcd.h"
#include "core/protocols/kubernetes/kubectl/commands.h"
#include "core/protocols/kubernetes/monitor/rolled_out.h"
#include "core/scenario/run.h"
#include "tests/bench/bench.h"

// A cluster with thirty pods for each node, in six Deployments with a Service each, of which one is rolled out anew.
namespace netsplit::bench {
namespace {

Scenario large_cluster(int nodes) {
  std::string manifests;
  for (int i = 0; i < 6; ++i)
    manifests += fmt::format(
        R"({0}{{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {{"name": "app{1}"}}, "spec": {{"replicas": {2},
          "selector": {{"matchLabels": {{"app": "app{1}"}}}}, "template": {{"metadata": {{"labels": {{"app": "app{1}"}}}},
          "spec": {{"containers": [{{"name": "app", "image": "app:v1", "resources": {{"requests": {{"cpu": "100m"}}}},
            "readinessProbe": {{"httpGet": {{"path": "/", "port": 80}}}}}}]}}}}}}}},
          {{"apiVersion": "v1", "kind": "Service", "metadata": {{"name": "app{1}"}},
            "spec": {{"selector": {{"app": "app{1}"}}, "ports": [{{"port": 80}}]}}}})",
        i == 0 ? "" : ", ", i, nodes * 5);
  return std::get<Scenario>(load_scenario(
      fmt::format(
          R"({{"version": 1, "until": "2h", "network": {{"default": {{"latency": {{"uniform": ["200us", "600us"]}}}}}},
          "nodes": [{{"name": "etcd1..etcd3", "role": "kubernetes.etcd"}}, {{"name": "api", "role": "kubernetes.api_server"}},
            {{"name": "controllers", "role": "kubernetes.controller_manager"}}, {{"name": "scheduler", "role": "kubernetes.scheduler"}},
            {{"name": "kubectl", "role": "kubernetes.kubectl", "config": {{"manifests": [{}]}}}},
            {{"name": "n1..n{}", "role": "kubernetes.node"}}]}})",
          manifests, nodes),
      "bench"));
}

void run_until_rolled_out(World& world) {
  const auto store = [&]() -> const kubernetes::Cache& { return world.role(node_id(0)).as<kubernetes::Etcd>()->store; };
  do world.run_until(world.now() + 10s);
  while (!kubernetes::unfinished_rollout(store()).empty() && world.now() < 2h);
}

}  // namespace

void bench_kubernetes(const Options& options, Report& report) {
  const int nodes = options.quick ? 100 : 1000;
  const std::string name = fmt::format("{} nodes, {} pods: ", nodes, nodes * 30);
  const double before = resident_mib();
  double start = cpu_seconds();
  World world(large_cluster(nodes).spec);
  run_until_rolled_out(world);
  report.add("kubernetes", name + "starting all pods", cpu_seconds() - start, "s");
  const Time began = world.now();
  start = cpu_seconds();
  const kubernetes::CommandLine update{
      .action = kubernetes::Action::set_image, .object = "deploy/app0", .image = "app:v2"};
  world.apply(
      command::Tell{world.find("kubectl"), Value::of(kubernetes::Typed<kubernetes::Action::set_image>{update})});
  run_until_rolled_out(world);
  report.at_most("kubernetes", name + "a rolling update of a sixth", cpu_seconds() - start, "s", 10);
  report.add("kubernetes", name + "that update in virtual time", static_cast<double>((world.now() - began) / 1s), "s");
  report.exactly("kubernetes", name + "finished", world.now() < 2h ? 1 : 0, "", 1);
  report.exactly("kubernetes", name + "claims broken", static_cast<double>(world.violations().size()), "", 0);
  if (before > 0) report.at_most("kubernetes", name + "memory, measured", resident_mib() - before, "MiB", 512);
}

}  // namespace netsplit::bench
