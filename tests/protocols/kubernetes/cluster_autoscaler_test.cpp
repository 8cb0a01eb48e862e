#include "core/protocols/kubernetes/cluster_autoscaler.h"

#include "core/protocols/kubernetes/policies.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::cluster_autoscaler_test {

using namespace lab;

constexpr const char* kSpares = R"({"name": "m1..m4", "role": "kubernetes.node", "absent": true})";

/// "n1" is always there. Machines have 4 cores unless they say otherwise.
struct Cloud : Cluster {
  explicit Cloud(const std::string& config = {}, const std::string& spares = kSpares)
      : Cluster({.nodes = usual_nodes(1) + ", " + spares +
                          R"(, {"name": "ca", "role": "kubernetes.cluster_autoscaler", "config": {)" + config + "}}"}) {
    run_until(5s);
  }
  void deploy(const std::string& name, std::int64_t replicas, std::int64_t cpu) {
    send({Verb::apply, Ref(workload(Kind::deployment, name, replicas, pod_with("web", {cpu, kMebibyte})))});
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
  void guard_web(std::int64_t min_available) {
    send({Verb::apply,
          Ref(Object{.key = {Kind::disruption_budget, "default", "web"},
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
    for (const Event& event : role<ClusterAutoscaler>("ca").events.latest)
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
    c.run_for(150s);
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
  CHECK(c.role<ClusterAutoscaler>("ca").unneeded.size() == 1);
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
