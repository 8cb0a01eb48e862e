// Budgets, quotas and garbage collection.
#include <algorithm>

#include "core/protocols/kubernetes/controllers/controller_manager.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::policies_test {

using namespace lab;

/// It stands at 30 s.
Cluster with_web(std::int64_t replicas, Kind kind = Kind::deployment) {
  Cluster c({.nodes = usual_nodes(2)});
  c.run_until(10s).send({Verb::create, Ref(workload(kind, "web", replicas, pod_with("web", {100, kMebibyte})))});
  c.run_until(30s);
  return c;
}

BudgetStatus apply_budget(Cluster& c, BudgetSpec spec) {
  spec.selector = selector_of({{"app", "web"}});
  c.send({Verb::apply, Ref(Object{.key = {Kind::disruption_budget, "default", "web"}, .spec = Stanza::of(spec)})});
  return c.run_for(1s).find(Kind::disruption_budget, "web")->status.as<BudgetStatus>();
}

std::int64_t healthy_pods(const Cluster& c) {
  const std::vector<Ref> pods = c.all(Kind::pod);
  return std::count_if(pods.begin(), pods.end(), [](const Ref& pod) { return is_healthy(*pod); });
}

TEST_CASE("of seven pods with minAvailable 50%, four must stay (C6)", "[kubernetes]") {
  Cluster c = with_web(7);
  CHECK(apply_budget(c, {.min_available = IntOrPercent{50, true}}) == BudgetStatus{1, 7, 4, 7, 3});
  // A replacement would be ready within milliseconds, and make room for the next eviction.
  c.world.apply(command::Pause{c.world.find("sched")});
  for (const Ref& pod : c.all(Kind::pod)) c.send(patch(Verb::evict, *pod));
  CHECK(healthy_pods(c) == 4);
  c.world.apply(command::Resume{c.world.find("sched")});
  CHECK(c.run_for(1min).find(Kind::disruption_budget, "web")->status.as<BudgetStatus>() == BudgetStatus{1, 7, 4, 7, 3});
  CHECK(apply_budget(c, {.max_unavailable = IntOrPercent{50, true}}) == BudgetStatus{2, 7, 3, 7, 4});
}

TEST_CASE("a budget expects a Deployment's replicas, not those of its surge", "[kubernetes]") {
  Cluster c = with_web(4);
  c.send({Verb::apply, Ref(workload(Kind::deployment, "web", 4, pod_with("web", {1'000'000, 0})))});
  REQUIRE(c.run_for(40s).all(Kind::pod).size() == 5);
  CHECK(apply_budget(c, {.max_unavailable = IntOrPercent{1}}) == BudgetStatus{1, 4, 3, 3, 0});
}

TEST_CASE("a budget that needs the scale of a DaemonSet allows nothing", "[kubernetes]") {
  Cluster c = with_web(0, Kind::daemon_set);
  CHECK(apply_budget(c, {.min_available = IntOrPercent{1}}).allowed == 1);
  CHECK(apply_budget(c, {.max_unavailable = IntOrPercent{1}}).allowed == 0);
}

TEST_CASE("a disrupted pod that is not deleted counts again after two minutes", "[kubernetes]") {
  Cluster c = with_web(3);
  BudgetStatus status = apply_budget(c, {.min_available = IntOrPercent{1}});
  Object budget = *c.find(Kind::disruption_budget, "web");
  status.disrupted = {{c.all(Kind::pod)[0]->key.name, c.world.now()}};
  budget.status = Stanza::of(status);
  c.send({Verb::update_status, Ref(budget)});
  CHECK(c.run_for(119s).find(Kind::disruption_budget, "web")->status.as<BudgetStatus>().allowed == 1);
  CHECK(c.run_for(2s).find(Kind::disruption_budget, "web")->status.as<BudgetStatus>() == BudgetStatus{1, 3, 1, 3, 2});
}

TEST_CASE("a budget without room blocks a drain, and one with room paces it", "[kubernetes]") {
  Cluster c = with_web(5);
  apply_budget(c, {.min_available = IntOrPercent{5}});
  c.type({.action = Action::drain, .object = "node/n1"});
  CHECK(c.run_for(2min).terminal().find("would violate the pod's disruption budget") != std::string::npos);
  CHECK(c.terminal().find("evicted") == std::string::npos);
  apply_budget(c, {.min_available = IntOrPercent{4}});
  std::int64_t fewest = 5;
  for (int i = 0; i < 1200; ++i) fewest = std::min(fewest, healthy_pods(c.run_for(100ms)));
  CHECK(fewest == 4);
  CHECK(c.terminal().ends_with("node/n1 drained\n"));
}

void apply_quota(Cluster& c, const Quota& hard) {
  c.send({Verb::apply, Ref(Object{.key = {Kind::resource_quota, "default", "q"}, .spec = Stanza::of(hard)})});
}
Quota used(const Cluster& c) { return c.find(Kind::resource_quota, "q")->status.as<Quota>(); }

TEST_CASE("a quota counts the pods that are there, and gets back what goes", "[kubernetes]") {
  Cluster c = with_web(2);
  apply_quota(c, {{{"pods", 10}, {"requests.cpu", 500}, {"secrets", 3}}});
  CHECK(used(c.run_for(1s)) == Quota{{{"pods", 2}, {"requests.cpu", 200}}});
  c.type({.action = Action::scale, .object = "deploy/web", .replicas = 9});
  CHECK(c.run_for(20s).all(Kind::pod).size() == 5);
  CHECK(used(c) == Quota{{{"pods", 5}, {"requests.cpu", 500}}});
  c.type({.action = Action::scale, .object = "deploy/web", .replicas = 0});
  CHECK(used(c.run_for(40s)) == Quota{{{"pods", 0}, {"requests.cpu", 0}}});
}

TEST_CASE("a controller whose cache lags undoes no charge of a quota", "[kubernetes]") {
  Cluster c({.nodes = std::string(kControllers), .rest = R"("network": {"default": {"latency": "150ms"}})"});
  apply_quota(c.run_until(10s), {{{"pods", 8}}});
  c.run_for(5s);
  for (int i = 0; i < 60; ++i) {
    c.send({Verb::create, Ref(pod(fmt::format("p{}", i), pod_with("web")))});
    if (i % 3 == 2) c.send(request_for(Verb::remove, c.all(Kind::pod).empty() ? Key{} : c.all(Kind::pod)[0]->key));
    c.run_for(200ms);
    REQUIRE(used(c).amounts.at("pods") >= as_number(c.all(Kind::pod).size()));
  }
  CHECK(used(c.run_for(30s)).amounts.at("pods") == as_number(c.all(Kind::pod).size()));
}

TEST_CASE("a pod that is stuck in terminating stops counting after twice its grace period", "[kubernetes]") {
  Cluster c({.nodes = usual_nodes(1)});
  apply_quota(c.run_until(10s), {{{"pods", 1}}});
  c.run_for(1s).send({Verb::create, Ref(pod("stuck", pod_with("web")))});
  c.run_for(10s).world.apply(command::Crash{c.world.find("n1")});
  c.send(request_for(Verb::remove, {Kind::pod, "default", "stuck"}));
  CHECK(used(c.run_for(59s)).amounts.at("pods") == 1);
  CHECK(used(c.run_for(2s)).amounts.at("pods") == 0);
  c.type({.action = Action::remove, .object = "pod/stuck", .force = true});
  CHECK(used(c.run_for(2s)).amounts.at("pods") == 0);
}

void delete_web(Cluster& c, Propagation cascade) {
  c.send({.verb = Verb::remove, .object = c.find(Kind::deployment, "web"), .propagation = cascade});
}

TEST_CASE("an owner goes before its dependents, after them, or without them", "[kubernetes]") {
  Cluster c = with_web(3);
  SECTION("background, while the controllers are down") {
    c.world.apply(command::Crash{c.world.find("cm")});
    delete_web(c, Propagation::background);
    CHECK(!c.find(Kind::deployment, "web"));
    CHECK(healthy_pods(c.run_for(5s)) == 3);
    c.world.apply(command::Restart{c.world.find("cm")});
    CHECK(c.run_for(70s).all(Kind::pod).empty());
    CHECK(c.all(Kind::replica_set).empty());
  }
  SECTION("foreground") {
    delete_web(c, Propagation::foreground);
    for (int i = 0; i < 40'000 && !c.all(Kind::pod).empty(); ++i, c.run_for(1ms))
      REQUIRE((c.find(Kind::deployment, "web") && c.all(Kind::replica_set).size() == 1));
    CHECK(!c.run_for(1s).find(Kind::deployment, "web"));
    CHECK(c.all(Kind::replica_set).empty());
  }
  SECTION("orphan") {
    delete_web(c, Propagation::orphan);
    CHECK(healthy_pods(c.run_for(1min)) == 3);
    CHECK(!c.find(Kind::deployment, "web"));
    CHECK(c.all(Kind::replica_set).at(0)->owner == Owner{});
  }
}

TEST_CASE("an owner is gone only if the cache has passed its uid, and a namesake is no owner", "[kubernetes]") {
  Cluster c({.nodes = std::string(kControllers)});
  c.run_until(5s).send({Verb::create, Ref(Object{.key = {Kind::service, "default", "owner"}})});
  const Uid uid = c.find(Kind::service, "owner")->uid;
  for (const Uid named : {uid, uid - 1, uid + 1'000'000}) {
    Object dependent = pod(fmt::format("p{}", named - uid + 1), pod_with("web"));
    dependent.owner = {Kind::service, "owner", named};
    c.send({Verb::create, Ref(dependent)});
  }
  CHECK(c.run_for(2min).all(Kind::pod).size() == 2);
  CHECK(!c.find(Kind::pod, "p0"));
}

TEST_CASE("a Namespace goes after all that is in it, but the default one never does", "[kubernetes]") {
  Cluster c = with_web(1);
  for (const char* name : {"shop", "default"}) c.send({Verb::apply, Ref(Object{.key = {Kind::name_space, {}, name}})});
  Object inside = workload(Kind::deployment, "cart", 3, pod_with("web"));
  inside.key.space = "shop";
  c.send({Verb::create, Ref(inside)});
  REQUIRE(c.run_for(20s).all(Kind::pod).size() == 4);
  for (const char* name : {"n1", "n2"}) c.world.apply(command::Pause{c.world.find(name)});
  for (const char* name : {"shop", "default"}) c.send(request_for(Verb::remove, {Kind::name_space, {}, name}));
  CHECK(c.run_for(5s).find(Kind::name_space, "shop")->is_terminating());
  for (const char* name : {"n1", "n2"}) c.world.apply(command::Resume{c.world.find(name)});
  CHECK(!c.run_for(1min).find(Kind::name_space, "shop"));
  for (const auto& [key, object] : c.store().objects) CHECK(key.space != "shop");
  CHECK(healthy_pods(c) == 1);
}

TEST_CASE("of more than 12,500 finished pods, the evicted go first, and then the oldest", "[kubernetes]") {
  const ControllerConfig config;
  const PodMetrics metrics;
  Cache cache{.indexed = true};
  Outbox out;
  Events events;
  WorkQueue queue;
  Context context{config, cache, metrics, out, events, queue};
  PodCollector collector;
  for (Uid uid = 1; uid <= 12'502; ++uid) {
    const PodStatus status{.phase = PodStatus::Phase::failed, .reason = uid == 777 ? "Evicted" : ""};
    const Ref finished(
        Object{.key = {Kind::pod, "default", std::to_string(uid)}, .uid = uid, .status = Stanza::of(status)});
    cache.put(finished->key, finished);
    collector.notice({{}, finished}, context);
  }
  REQUIRE(queue.delayed.size() == 1);
  collector.sync(queue.delayed.begin()->first, context);
  std::vector<Uid> removed;
  for (const Write& write : context.plan.stages.back()) removed.push_back(write.request.object->uid);
  CHECK(removed == std::vector<Uid>{777, 1});
}

}  // namespace netsplit::kubernetes::policies_test
