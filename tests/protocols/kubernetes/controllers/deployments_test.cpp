#include "tests/protocols/kubernetes/workloads_lab.h"

namespace netsplit::kubernetes::deployments_test {

using namespace lab;

Object web(std::int64_t replicas, Kind kind = Kind::deployment) {
  return workload(kind, "web", replicas, pod_with("v1"));
}

Ref set_of(const Workloads& c, const std::string& image) {
  for (const Ref& set : c.all(Kind::replica_set))
    if (workload_spec(*set).pod.spec.as<PodSpec>().containers[0].image == image) return set;
  return {};
}

/// Each scaling after the first, as "old-1 new+1".
std::string rollout_of_two(IntOrPercent unavailable, IntOrPercent surge) {
  Workloads c;
  c.create(web(2), [&](WorkloadSpec& s) { s.strategy = {.max_surge = surge, .max_unavailable = unavailable}; });
  c.step();
  c.set_image("deploy/web", "v2");
  c.step(4);
  CHECK(c.status(Kind::deployment, "web").reason == "NewReplicaSetAvailable");
  std::string story;
  const std::vector<std::string> events = c.events("ScalingReplicaSet");
  for (std::size_t i = 1; i < events.size(); ++i) {
    const std::string& e = events[i];
    story += fmt::format("{}{:+} ", e.find(set_of(c, "v1")->key.name) == std::string::npos ? "new" : "old",
                         e.back() - e[e.size() - 6]);
  }
  return story;
}

TEST_CASE("a rollout of two replicas steps between its fenceposts (C5)", "[kubernetes]") {
  CHECK(rollout_of_two({1, true}, {0, true}) == "old-1 new+1 old-1 new+1 ");
  CHECK(rollout_of_two({25, true}, {1, true}) == "new+1 old-1 new+1 old-1 ");
  CHECK(fenceposts_of({}, 10) == Fenceposts{3, 2});
  CHECK(fenceposts_of({.max_unavailable = {5}}, 2) == Fenceposts{1, 2});
}

TEST_CASE("a ReplicaSet deletes the pods that have come least far", "[kubernetes]") {
  Workloads c;
  c.add_node("n");
  c.create(web(5, Kind::replica_set));
  const std::vector<Ref> pods = c.pods();
  REQUIRE(pods.size() == 5);
  c.make_ready(*pods[2]);
  c.run_for(1min);
  c.bind(*pods[0]);
  c.make_ready(*pods[4]);
  c.report(*pods[1], {.phase = PodStatus::Phase::running});
  std::int64_t replicas = 5;
  for (const std::size_t next : {3u, 0u, 1u, 4u}) {
    c.scale("rs/web", --replicas);
    const Ref pod = c.find(Kind::pod, pods[next]->key.name);
    CHECK((!pod || pod->is_terminating()));
    CHECK(c.status(Kind::replica_set, "web").replicas == replicas);
  }
}

TEST_CASE("a Deployment's pod goes first from a crowded node", "[kubernetes]") {
  Workloads c;
  c.create(web(6));
  const std::vector<Ref> pods = c.pods();
  for (std::size_t i = 0; i < pods.size(); ++i) c.bind(*pods[i], i < 2 ? "crowded" : fmt::format("n{}", i));
  c.step();
  c.scale("deploy/web", 4);
  REQUIRE(c.pods().size() == 4);
  for (const Ref& pod : c.pods()) CHECK(pod->node != "crowded");
}

TEST_CASE("a ReplicaSet adopts what it selects, and releases what it no longer does", "[kubernetes]") {
  Workloads c;
  c.create(pod("stray", pod_with("v0"), {{"app", "web"}}));
  c.create(web(2, Kind::replica_set));
  CHECK(c.find(Kind::pod, "stray")->owner.name == "web");
  CHECK(c.pods("v1").size() == 1);
  c.type({.action = Action::label, .object = "pod/stray", .label = "app=debug"});
  c.settle();
  CHECK(c.find(Kind::pod, "stray")->owner.uid == 0);
  CHECK(c.pods("v1").size() == 2);
  c.create(pod("late", pod_with("v0"), {{"app", "web"}}));
  CHECK(c.pods().size() == 3);
  CHECK(c.events("SuccessfulDelete").size() == 1);
}

TEST_CASE("a ReplicaSet whose pods are refused asks for one at a time, ever more seldom", "[kubernetes]") {
  Workloads c;
  PodSpec spec = pod_with("v1");
  spec.priority_class = "missing";
  c.create(workload(Kind::replica_set, "web", 100, spec));
  c.run_for(1min);
  const std::vector<std::string> failures = c.events("FailedCreate");
  REQUIRE(failures.size() >= 10);
  CHECK(failures.size() <= 18);
  CHECK(failures[0].starts_with("Error creating: pods \"web-"));
}

TEST_CASE("a pod is available after minReadySeconds", "[kubernetes]") {
  Workloads c;
  c.create(web(2), [](WorkloadSpec& s) { s.min_ready = 10s; });
  c.step();
  c.run_for(8s);
  CHECK(c.status(Kind::deployment, "web").ready == 2);
  CHECK(c.status(Kind::deployment, "web").available == 0);
  c.run_for(2s);
  CHECK(c.status(Kind::deployment, "web").available == 2);
}

TEST_CASE("a bad rollout stops at its fenceposts, scales in proportion, times out and is undone", "[kubernetes]") {
  Workloads c;
  c.add_node("n");
  c.create(web(10));
  c.step();
  c.set_image("deploy/web", "bad");
  c.step(2);
  CHECK(c.pods("v1").size() == 8);
  CHECK(c.pods("bad").size() == 5);
  c.scale("deploy/web", 15);
  c.step();
  CHECK(set_of(c, "v1")->replicas == 12);
  CHECK(set_of(c, "bad")->replicas == 7);
  c.run_for(590s);
  CHECK(c.status(Kind::deployment, "web").reason == "ReplicaSetUpdated");
  c.run_for(10s);
  CHECK(c.status(Kind::deployment, "web").reason == "ProgressDeadlineExceeded");
  c.type({.action = Action::undo, .object = "deploy/web"});
  c.step(4);
  CHECK(c.pods("v1").size() == 15);
  CHECK(c.pods().size() == 15);
  CHECK(workload_spec(*set_of(c, "v1")).revision == 3);
  CHECK(c.status(Kind::deployment, "web").reason == "NewReplicaSetAvailable");
  const std::int64_t writes = c.manager().loops.deployments.queue.writes;
  c.run_for(15min);
  CHECK(c.manager().loops.deployments.queue.writes == writes);
}

TEST_CASE("counting unready pods takes all good ones down", "[kubernetes]") {
  Workloads c(R"("mutation": "count_unready")");
  c.create(web(4));
  c.step();
  c.set_image("deploy/web", "bad");
  CHECK(c.pods("v1").empty());
}

TEST_CASE("Recreate waits until the old pods are gone", "[kubernetes]") {
  Workloads c;
  c.create(web(3), [](WorkloadSpec& s) { s.strategy.type = UpdateStrategy::Type::recreate; });
  c.step();
  c.set_image("deploy/web", "v2");
  CHECK(c.pods().empty());
  CHECK(c.all(Kind::pod).size() == 3);
  c.step();
  CHECK(c.pods("v2").size() == 3);
}

TEST_CASE("a paused Deployment scales but doesn't roll, and history is limited", "[kubernetes]") {
  Workloads c;
  c.create(web(1), [](WorkloadSpec& s) { s.strategy.history_limit = 1; });
  c.step();
  c.edit(Kind::deployment, "web", [](WorkloadSpec& s) { s.strategy.paused = true; });
  c.set_image("deploy/web", "v2");
  c.scale("deploy/web", 2);
  CHECK(c.pods("v1").size() == 2);
  CHECK(!set_of(c, "v2"));
  CHECK(c.status(Kind::deployment, "web").reason == "DeploymentPaused");
  c.edit(Kind::deployment, "web", [](WorkloadSpec& s) { s.strategy.paused = false; });
  c.step(4);
  c.set_image("deploy/web", "v3");
  c.step(4);
  CHECK(c.pods("v3").size() == 2);
  CHECK(!set_of(c, "v1"));
  CHECK(set_of(c, "v2")->replicas == 0);
}

}  // namespace netsplit::kubernetes::deployments_test
