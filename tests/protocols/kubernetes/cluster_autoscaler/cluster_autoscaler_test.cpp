#include "core/protocols/kubernetes/cluster_autoscaler/cluster_autoscaler.h"

#include <algorithm>
#include <optional>

#include "core/protocols/kubernetes/objects/policies.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::cluster_autoscaler_test {

using namespace lab;

constexpr const char* kSpares = R"({"name": "m1..m4", "role": "kubernetes.node", "absent": true})";
constexpr const char* kPresent = R"({"name": "m1", "role": "kubernetes.node"})";
constexpr const char* kQuickPool = R"("node_groups": [{"nodes": ["m1"]}], "scale-down-unneeded-time": "1m")";

/// "n1" is always there. Machines have 4 cores unless they say otherwise.
struct Cloud : Cluster {
  explicit Cloud(const std::string& config = {}, const std::string& spares = kSpares)
      : Cluster({.nodes = usual_nodes(1) + ", " + spares +
                          R"(, {"name": "ca", "role": "kubernetes.cluster_autoscaler", "config": {)" + config + "}}"}) {
    run_until(5s);
  }
  void deploy(const std::string& name, std::int64_t replicas, std::int64_t cpu) {
    deploy(name, replicas, pod_with("web", {cpu, kMebibyte}));
  }
  void deploy(const std::string& name, std::int64_t replicas, const PodSpec& spec,
              const std::string& space = "default") {
    Object deployment = workload(Kind::deployment, name, replicas, spec);
    deployment.key.space = space;
    send({Verb::apply, Ref(deployment)});
  }
  /// A Deployment whose one pod prefers that node, and could run on any.
  void settle_on(const std::string& node, const std::string& name, PodSpec spec, const std::string& space = "default") {
    spec.placement.preferred_nodes = {{100, selector_of({{std::string(kHostnameLabel), node}})}};
    deploy(name, 1, spec, space);
    run_for(1s);
    const std::vector<Ref> pods = all(Kind::pod);
    REQUIRE(std::any_of(pods.begin(), pods.end(),
                        [&](const Ref& p) { return p->key.name.starts_with(name) && p->node == node; }));
  }
  const ClusterAutoscaler& autoscaler() const { return role<ClusterAutoscaler>("ca"); }
  std::size_t ordered_at(Time at) {
    run_until(at);
    return autoscaler().changing.size();
  }
  /// A small pod of a Deployment on a new machine, which is no longer needed for it at 4 min.
  void strand_a_pod() {
    deploy("filler", 1, 4000);
    run_for(2s);
    deploy("web", 1, 1000);
    run_until(4min);
    REQUIRE(machines() == "m1 n1");
    deploy("filler", 0, 4000);
  }
  void guard_web(std::int64_t min_available, const std::string& space = "default") {
    send({Verb::apply,
          Ref(Object{.key = {Kind::disruption_budget, space, "web"},
                     .spec = Stanza::of(BudgetSpec{selector_of({{"app", "web"}}), IntOrPercent{min_available}})})});
  }
  std::string machines() const {
    std::string names;
    for (const Ref& node : all(Kind::node)) names += (names.empty() ? "" : " ") + node->key.name;
    return names;
  }
  std::string machines_at(Time at) {
    run_until(at);
    return machines();
  }
  std::string taints_of(const std::string& node) const {
    std::string keys;
    for (const Taint& taint : node_spec(*find(Kind::node, node)).taints) keys += taint.key;
    return keys;
  }
  void run_until_tainted(const std::string& node) {
    while (taints_of(node) != "ToBeDeletedByClusterAutoscaler" && world.now() < 20min) run_for(1s);
    REQUIRE(world.now() < 20min);
  }
  std::int64_t pending() const {
    std::int64_t count = 0;
    for (const Ref& p : all(Kind::pod)) count += p->node.empty() ? 1 : 0;
    return count;
  }
  std::string said(std::string_view reason) const {
    std::string last;
    for (const Event& event : autoscaler().events.latest)
      if (event.reason == reason) last = event.message;
    return last;
  }
};

TEST_CASE("the autoscaler orders what pending pods need, once, and removes it when it is empty", "[kubernetes]") {
  Cloud c;
  c.deploy("web", 5, 1500);
  CHECK(c.machines_at(3min) == "n1");
  CHECK(c.said("TriggeredScaleUp") == "pod triggered scale-up: [{m1 0->2 (max: 4)}]");
  CHECK(c.machines_at(3min + 30s) == "m1 m2 n1");
  CHECK(c.pending() == 0);
  CHECK(c.machines_at(15min) == "m1 m2 n1");
  c.deploy("web", 0, 1500);
  CHECK(c.machines_at(25min) == "m1 m2 n1");
  CHECK(c.taints_of("m1") == "DeletionCandidateOfClusterAutoscaler");
  CHECK(c.machines_at(31min) == "n1");
  CHECK(c.world.state(c.world.find("m1")) == HostState::absent);
  c.deploy("web", 3, 1500);
  CHECK(c.machines_at(35min) == "m1 n1");
  CHECK(c.pending() == 0);
}

TEST_CASE("a node group stays between its limits", "[kubernetes]") {
  Cloud c(R"("node_groups": [{"name": "pool", "nodes": ["m1..m4"], "min": 1, "max": 2}], "provision_time": "20s",
             "scale-down-unneeded-time": "1m", "scale-down-delay-after-add": "4m")");
  CHECK(c.machines_at(1min) == "m1 n1");
  c.deploy("web", 9, 3000);
  CHECK(c.machines_at(2min) == "m1 m2 n1");
  CHECK(c.said("NotTriggerScaleUp") == "pod didn't trigger scale-up: 1 max node group size reached");
  c.deploy("web", 0, 3000);
  CHECK(c.machines_at(5min) == "m1 m2 n1");
  CHECK(c.machines_at(8min) == "m2 n1");
}

TEST_CASE("the autoscaler takes the group that wastes least, and none that wouldn't help", "[kubernetes]") {
  Cloud c(R"("provision_time": "20s")",
          R"({"name": "small1..small3", "role": "kubernetes.node", "absent": true},
             {"name": "big1..big2", "role": "kubernetes.node", "absent": true, "config": {"cpu": "16"}})");
  c.deploy("web", 2, 3000);
  CHECK(c.machines_at(1min) == "n1 small1");
  c.deploy("huge", 1, 20000);
  CHECK(c.machines_at(2min) == "n1 small1");
  CHECK(c.said("NotTriggerScaleUp") == "pod didn't trigger scale-up: 2 Insufficient cpu");
  c.deploy("db", 1, 8000);
  CHECK(c.machines_at(3min) == "big1 n1 small1");
}

TEST_CASE("the autoscaler counts DaemonSets and anti-affinity on the machines that it orders", "[kubernetes]") {
  Cloud c;
  SECTION("a DaemonSet") {
    c.send({Verb::create, Ref(workload(Kind::daemon_set, "agent", 0, pod_with("agent", {1000, kMebibyte})))});
    c.run_for(2s);
    c.deploy("web", 4, 2000);
  }
  SECTION("anti-affinity") {
    PodSpec spec = pod_with("web");
    spec.placement.affinities = {{true, 0, selector_of({{"app", "web"}}), {}, std::string(kHostnameLabel)}};
    c.send({Verb::create, Ref(workload(Kind::deployment, "web", 4, spec))});
  }
  CHECK(c.machines_at(4min) == "m1 m2 m3 n1");
  CHECK(c.pending() == 0);
}

TEST_CASE("an underused node is drained and removed after ten minutes, unless a pod keeps it", "[kubernetes]") {
  Cloud c;
  c.strand_a_pod();
  std::string left = "m1 n1";
  SECTION("nothing keeps it") { left = "n1"; }
  SECTION("a budget") { c.guard_web(1); }
  SECTION("a pod without a controller") {
    Object bare = pod("bare", pod_with("web"));
    bare.node = "m1";
    c.send({Verb::create, Ref(bare)});
  }
  CHECK(c.machines_at(14min) == "m1 n1");
  CHECK(c.machines_at(21min) == left);
  CHECK(c.pending() == 0);
  CHECK(c.said("ScaleDownFailed").empty());
}

TEST_CASE("a drain that cannot finish gives the node back", "[kubernetes]") {
  Cloud c;
  c.strand_a_pod();
  c.run_until_tainted("m1");
  SECTION("a budget refuses the eviction") {
    c.guard_web(1);
    c.run_for(2min);
    CHECK(c.said("ScaleDownFailed").empty());
    c.run_for(30s);
    CHECK(c.said("ScaleDownFailed") == "failed to drain the node, aborting ScaleDown");
    CHECK(c.taints_of("m1").empty());
  }
  SECTION("the autoscaler restarts") {
    c.world.apply(command::Crash{c.world.find("ca")});
    c.world.apply(command::Restart{c.world.find("ca")});
    c.run_for(30s);
    CHECK(c.taints_of("m1") == "DeletionCandidateOfClusterAutoscaler");
  }
  CHECK(c.all(Kind::pod).at(0)->node == "m1");
}

TEST_CASE("two nodes don't count on the same room", "[kubernetes]") {
  Cloud c(R"("node_groups": [{"nodes": ["m1..m2"]}], "scale-down-unneeded-time": "1m")",
          R"({"name": "m1..m2", "role": "kubernetes.node"})");
  c.run_for(5s).send({Verb::create, Ref(workload(Kind::deployment, "web", 3, pod_with("web", {1500, kMebibyte})))});
  c.run_for(20s);
  CHECK(c.autoscaler().unneeded.size() == 1);
  CHECK(c.machines_at(10min) == "m2 n1");
  CHECK(c.pending() == 0);
}

TEST_CASE("a machine that comes too late is given up, and its group backs off", "[kubernetes]") {
  Cloud c(R"("provision_time": "2m", "max-node-provision-time": "1m")");
  c.deploy("web", 2, 3000);
  CHECK(c.machines_at(5min) == "n1");
  CHECK(c.said("ScaleUpTimedOut") == "Nodes added to group m1 failed to register in time");
  CHECK(c.said("NotTriggerScaleUp") == "pod didn't trigger scale-up: 1 in backoff after failed scale-up");
}

TEST_CASE("absent nodes make a group for each size, zone and set of labels", "[kubernetes]") {
  Cloud c(R"("provision_time": "20s")", R"({"name": "a1..a2", "role": "kubernetes.node", "absent": true},
      {"name": "big", "role": "kubernetes.node", "absent": true, "config": {"memory": "64Gi"}},
      {"name": "far", "role": "kubernetes.node", "absent": true, "zone": "east"},
      {"name": "ssd1..ssd2", "role": "kubernetes.node", "absent": true, "config": {"labels": "disk=ssd"}},
      {"name": "gpu", "role": "kubernetes.node", "absent": true, "config": {"taints": "gpu=true:NoSchedule"}},
      {"name": "a3", "role": "kubernetes.node", "absent": true})");
  std::string groups;
  for (const NodeGroup& group : c.autoscaler().config.groups) groups += fmt::format("{}:{} ", group.name, group.max);
  CHECK(groups == "a1:3 big:1 far:1 ssd1:2 gpu:1 ");
  PodSpec spec = pod_with("db");
  spec.placement.node_selector = selector_of({{"disk", "ssd"}});
  c.deploy("db", 1, spec);
  spec.placement.node_selector = selector_of({{std::string(kZoneLabel), "east"}});
  c.deploy("copy", 1, spec);
  CHECK(c.machines_at(90s) == "far n1 ssd1");
  CHECK(c.pending() == 0);
}

TEST_CASE("the autoscaler decides every 10 s, and counts the room on machines that are coming", "[kubernetes]") {
  Cloud c(R"("node_groups": [{"nodes": ["m3", "m1", "m2"]}])");
  c.deploy("filler", 1, 4000);
  c.run_until(11s);
  c.deploy("web", 1, 2000);
  CHECK(c.ordered_at(19s) == 0);
  CHECK(c.ordered_at(21s) == 1);
  c.deploy("web", 2, 2000);
  CHECK(c.ordered_at(1min) == 1);
  c.deploy("web", 3, 2000);
  CHECK(c.ordered_at(75s) == 2);
  CHECK(c.machines_at(199s) == "n1");
  CHECK(c.machines_at(205s) == "m3 n1");
  CHECK(c.machines_at(5min) == "m1 m3 n1");
}

TEST_CASE("a restart of the autoscaler forgets its orders, and it orders again", "[kubernetes]") {
  Cloud c;
  c.deploy("web", 2, 3000);
  CHECK(c.ordered_at(2min) == 1);
  c.world.apply(command::Crash{c.world.find("ca")});
  c.world.apply(command::Restart{c.world.find("ca")});
  CHECK(c.machines_at(5min) == "n1");
  CHECK(c.machines_at(330s) == "m1 n1");
}

TEST_CASE("the autoscaler's options bound what it orders", "[kubernetes]") {
  SECTION("max-nodes-total") {
    Cloud c(R"("max-nodes-total": 3)");
    c.deploy("web", 5, 3000);
    CHECK(c.ordered_at(1min) == 2);
    CHECK(c.said("NotTriggerScaleUp") == "pod didn't trigger scale-up: 1 max total nodes in cluster reached");
  }
  SECTION("new-pod-scale-up-delay") {
    Cloud c(R"("new-pod-scale-up-delay": "30s")");
    c.deploy("web", 2, 3000);
    CHECK(c.ordered_at(35s) == 0);
    CHECK(c.ordered_at(45s) == 1);
  }
  SECTION("most-pods") {
    Cloud c(R"("expander": "most-pods", "provision_time": "0s")",
            R"({"name": "small", "role": "kubernetes.node", "absent": true},
               {"name": "big", "role": "kubernetes.node", "absent": true, "config": {"cpu": "64"}})");
    c.deploy("web", 3, 3000);
    CHECK(c.machines_at(1min) == "big n1");
  }
}

TEST_CASE("an expendable pod neither gets a machine nor keeps one", "[kubernetes]") {
  Cloud c(kQuickPool, kPresent);
  c.send({Verb::create,
          Ref(Object{.key = {Kind::priority_class, {}, "low"}, .spec = Stanza::of(PriorityClassSpec{-11})})});
  PodSpec spec = pod_with("batch", {3000, kMebibyte});
  spec.priority_class = "low";
  c.deploy("batch", 3, spec);
  c.run_until(30s);
  CHECK(c.pending() == 1);
  CHECK(c.machines_at(4min) == "n1");
  CHECK(c.said("TriggeredScaleUp").empty());
}

TEST_CASE("a node is unneeded only if less than half of it is requested and its pods fit elsewhere", "[kubernetes]") {
  const auto left = [](std::int64_t cpu, bool half_the_memory, std::int64_t cpu_of_n1) {
    Cloud c(kQuickPool, kPresent);
    const std::int64_t memory = node_status(*c.find(Kind::node, "m1")).allocatable.memory;
    c.settle_on("n1", "filler", pod_with("web", {cpu_of_n1, 0}));
    c.settle_on("m1", "web", pod_with("web", {cpu, half_the_memory ? (memory + 1) / 2 : kMebibyte}));
    return c.machines_at(3min);
  };
  CHECK(left(1999, false, 2001) == "n1");
  CHECK(left(1999, false, 2002) == "m1 n1");
  CHECK(left(2000, false, 100) == "m1 n1");
  CHECK(left(100, true, 100) == "m1 n1");
}

TEST_CASE("a node that is needed for a moment waits its whole time again", "[kubernetes]") {
  Cloud c(kQuickPool, kPresent);
  c.run_until(45s);
  CHECK(c.taints_of("m1") == "DeletionCandidateOfClusterAutoscaler");
  c.deploy("web", 2, 3000);
  c.run_until(65s);
  CHECK(c.taints_of("m1").empty());
  c.deploy("web", 0, 3000);
  CHECK(c.machines_at(130s) == "m1 n1");
  CHECK(c.machines_at(3min) == "n1");
}

TEST_CASE("which pods keep an underused node", "[kubernetes]") {
  const auto left = [](const std::string& space, std::optional<std::int64_t> min_available,
                       const std::string& config = {}) {
    Cloud c(kQuickPool + config, kPresent);
    if (min_available) c.guard_web(*min_available, space);
    c.settle_on("m1", "web", pod_with("web"), space);
    const std::string machines = c.machines_at(8min);
    CHECK(c.said("ScaleDownFailed").empty());
    return machines;
  };
  CHECK(left("kube-system", {}) == "m1 n1");
  CHECK(left("kube-system", 1) == "m1 n1");
  CHECK(left("kube-system", 0) == "n1");
  CHECK(left("kube-system", {}, R"(, "skip-nodes-with-system-pods": false)") == "n1");
  CHECK(left("default", 0) == "n1");
  CHECK(left("default", {}, R"(, "scale-down-enabled": false)") == "m1 n1");
}

TEST_CASE("the pod of a DaemonSet neither keeps its node nor is evicted", "[kubernetes]") {
  Cloud c(kQuickPool, kPresent);
  Object agent = workload(Kind::daemon_set, "agent", 0, pod_with("agent"));
  agent.key.space = kSystemSpace;
  c.send({Verb::create, Ref(agent)});
  c.run_until(1min);
  REQUIRE(c.all(Kind::pod).size() == 2);
  CHECK(c.machines_at(100s) == "n1");
  for (const Event& event : c.autoscaler().events.latest) CHECK(event.message != "deleting pod for node scale down");
}

TEST_CASE("a drain ends although the replacement of a pod tolerates the taint and comes back", "[kubernetes]") {
  Cloud c(kQuickPool, kPresent);
  c.settle_on("n1", "filler", pod_with("web", {3000, kMebibyte}));
  PodSpec spec = pod_with("web", {500, kMebibyte});
  spec.placement.tolerations = {{.exists = true}};
  c.settle_on("m1", "web", spec);
  CHECK(c.machines_at(5min) == "n1");
  CHECK(c.said("ScaleDownFailed").empty());
}

TEST_CASE("a dead node goes after its time, without waiting for pods that will never stop", "[kubernetes]") {
  Cloud c(kQuickPool + std::string(R"(, "scale-down-unready-time": "8m")"), kPresent);
  c.settle_on("m1", "web", pod_with("web", {3000, kMebibyte}));
  c.world.apply(command::Crash{c.world.find("m1")});
  CHECK(c.machines_at(8min + 30s) == "m1 n1");
  CHECK(c.machines_at(10min) == "n1");
}

TEST_CASE("no node is drained for the room on a machine that has not come yet", "[kubernetes]") {
  Cloud c(R"("node_groups": [{"nodes": ["m1"]}, {"nodes": ["big"]}], "scale-down-unneeded-time": "1m",
             "scale-down-delay-after-add": "0s")",
          kPresent +
              std::string(R"(, {"name": "big", "role": "kubernetes.node", "absent": true, "config": {"cpu": "16"}})"));
  c.deploy("db", 1, 8000);
  c.settle_on("n1", "filler", pod_with("web", {4000, kMebibyte}));
  c.settle_on("m1", "web", pod_with("web", {1000, kMebibyte}));
  CHECK(c.machines_at(3min) == "m1 n1");
  CHECK(c.pending() == 1);
  CHECK(c.machines_at(10min) == "big n1");
  CHECK(c.pending() == 0);
}

TEST_CASE("a node group that cannot be is refused", "[kubernetes]") {
  const auto error = [](const std::string& groups) {
    const auto loaded = load_scenario(
        R"({"version": 1, "until": "1s", "nodes": [{"name": "etcd", "role": "kubernetes.etcd"},
        {"name": "api", "role": "kubernetes.api_server"}, )" +
            std::string(kSpares) +
            R"(, {"name": "ca", "role": "kubernetes.cluster_autoscaler", "config": {"node_groups": [)" + groups +
            "]}}]}",
        "test");
    const auto* refusal = std::get_if<InputError>(&loaded);
    return refusal ? refusal->line() : "";
  };
  CHECK(error(R"({"nodes": ["m1"]})").empty());
  CHECK(error(R"({"nodes": ["api"]})").find("expected a node of role kubernetes.node") != std::string::npos);
  CHECK(error(R"({"nodes": ["m1"]}, {"nodes": ["m1"]})").find("node_groups/1/nodes") != std::string::npos);
  CHECK(error(R"({"nodes": ["m1"], "min": 2})").find("expected at most 1") != std::string::npos);
}

}  // namespace netsplit::kubernetes::cluster_autoscaler_test
