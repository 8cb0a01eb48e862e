#include "core/protocols/kubernetes/controllers/controller_manager.h"
#include "core/protocols/kubernetes/controllers/replica_calculator.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::pod_autoscaler_test {

using namespace lab;

constexpr std::int64_t kNoMetric = -1;
constexpr Time kNow = 1h;

/// Pods that request a core, and use so many thousandths of it.
struct Measured {
  std::vector<Ref> pods;
  PodMetrics metrics;

  explicit Measured(const std::vector<std::int64_t>& uses) {
    for (const std::int64_t use : uses) {
      Object one = pod("p", pod_with("web", {1000, 0}));
      one.uid = as_number(pods.size()) + 1;
      one.status = Stanza::of(PodStatus{.phase = PodStatus::Phase::running, .ready = true, .started = 0s});
      if (use != kNoMetric) metrics[one.uid] = {{use, use}, kNow, 15s};
      pods.emplace_back(one);
    }
  }
  Measured& with(std::size_t index, bool ready, Time started = 0s, Time changed = 0s) {
    Object one = *pods[index];
    one.status = Stanza::of(
        PodStatus{.phase = PodStatus::Phase::running, .ready = ready, .ready_changed = changed, .started = started});
    pods[index] = Ref(one);
    return *this;
  }
  ReplicaProposal propose(const AutoscalerSpec::Metric& metric, std::int64_t replicas = 0) const {
    return propose_replicas(metric, replicas > 0 ? replicas : as_number(pods.size()), pods, metrics, {}, kNow);
  }
  std::int64_t at(std::int64_t percent) const { return propose({.utilization = percent}).replicas; }
};

TEST_CASE("the replica calculator gives Kubernetes' own numbers (C3)", "[kubernetes]") {
  CHECK(Measured({300, 500, 700}).at(30) == 5);
  CHECK(Measured({300, 500, 700}).with(0, false).at(30) == 4);
  CHECK(Measured({400, 500, 700}).with(1, false).with(2, false).at(30) == 3);
  CHECK(Measured({100, 300, 500, 250, 250}).at(50) == 3);
  CHECK(Measured({300, 500, 700}).with(0, false).propose({.utilization = 30}).current == 60);
}

TEST_CASE("pods without a metric make a step smaller, and never turn it around", "[kubernetes]") {
  CHECK(Measured({400, 950, kNoMetric, kNoMetric}).at(100) == 4);
  CHECK(Measured({100, 100, 100, kNoMetric}).at(50) == 3);
  CHECK(Measured({1900, kNoMetric}).at(50) == 4);
  CHECK(Measured({700, kNoMetric, kNoMetric}).at(50) == 3);
  CHECK(Measured({100, kNoMetric, kNoMetric}).at(50) == 3);
  CHECK(Measured({200, 200, kNoMetric, kNoMetric}).at(300) == 3);
  CHECK(Measured({100, 100, 100, kNoMetric}).propose({.average = 400}).replicas == 2);
  CHECK(Measured({400, 400, 400, 400, 400, kNoMetric}).propose({.utilization = 60}, 4).replicas == 4);
}

TEST_CASE("use within a tenth of the target changes nothing", "[kubernetes]") {
  const auto twenty_at = [](std::int64_t use) { return Measured(std::vector<std::int64_t>(20, use)).at(50); };
  CHECK(twenty_at(559) == 20);
  CHECK(twenty_at(560) == 23);
  CHECK(twenty_at(450) == 20);
  CHECK(twenty_at(449) == 18);
}

TEST_CASE("the CPU of a pod that warms up does not count, but its memory does", "[kubernetes]") {
  CHECK(Measured({500, 5000}).with(1, true, kNow - 1min, kNow - 14s).at(50) == 2);
  CHECK(Measured({500, 5000}).with(1, true, kNow - 1min, kNow - 15s).at(50) == 11);
  CHECK(Measured({500, 5000}).with(1, false, 0s, 10min).at(50) == 11);
  CHECK(Measured({500, 5000}).with(1, false).propose({.memory = true, .average = 500}).replicas == 11);
}

TEST_CASE("the calculator says why it cannot compute", "[kubernetes]") {
  CHECK(Measured({kNoMetric}).propose({.utilization = 50}).error.ends_with("from resource metrics API"));
  CHECK(Measured({1}).with(0, false).propose({.utilization = 50}).error.ends_with("(pods might be unready)"));
  CHECK(Measured({1}).propose({.memory = true, .utilization = 50}).error ==
        "missing request for memory in container app of Pod p");
}

TEST_CASE("five times the load takes six cycles when use is capped at the request (C4)", "[kubernetes]") {
  const std::int64_t load = 5 * 100 * 750;
  std::vector<std::int64_t> sizes{100};
  ScalingHistory history;
  for (Time now = 0s; now < 5min; now += 15s) {
    const std::int64_t pods = sizes.back();
    const std::int64_t recommendation =
        Measured(std::vector<std::int64_t>(pods, std::min<std::int64_t>(1000, load / pods))).at(75);
    const std::int64_t next = history.normalize({.max_replicas = 1000}, pods, recommendation, now).replicas;
    if (next != pods) sizes.push_back(next);
  }
  CHECK(sizes == std::vector<std::int64_t>{100, 134, 179, 239, 319, 426, 500});
}

/// The replicas after each of these wishes, which come 15 s apart.
std::vector<std::int64_t> course(const AutoscalerSpec& spec, std::int64_t pods,
                                 const std::vector<std::int64_t>& recommendations) {
  ScalingHistory history;
  std::vector<std::int64_t> sizes;
  Time now = 0s;
  for (const std::int64_t recommendation : recommendations) {
    sizes.push_back(history.normalize(spec, pods, recommendation, now += 15s).replicas);
    history.steps.push_back({now, sizes.back() - pods});
    pods = sizes.back();
  }
  return sizes;
}

TEST_CASE("windows and policies shape an autoscaler's steps", "[kubernetes]") {
  using Sizes = std::vector<std::int64_t>;
  AutoscalerSpec spec{.min_replicas = 1, .max_replicas = 100};
  CHECK(course(spec, 1, Sizes(7, 500)) == Sizes{4, 8, 16, 32, 64, 100, 100});
  CHECK(course(spec, 10, {10, 2, 0}) == Sizes{10, 10, 10});
  spec.down.stabilization = 30s;
  CHECK(course(spec, 1, Sizes(3, 500)) == Sizes{5, 10, 20});
  CHECK(course(spec, 10, {10, 2, 0, 0}) == Sizes{10, 10, 2, 1});
  spec.up.select = ScalingRules::Select::min;
  CHECK(course(spec, 1, Sizes(4, 500)) == Sizes{2, 4, 8, 12});
  spec.up.stabilization = 30s;
  CHECK(course(spec, 5, {5, 9, 5, 8, 9}) == Sizes{5, 5, 5, 5, 8});
  // The example of the manual: 80 pods lose 8 in the first minute, and 7.2, rounded up, in the second.
  spec.down = {0s, ScalingRules::Select::max, {{{4, false}, 60s}, {{10, true}, 60s}}};
  CHECK(course(spec, 80, Sizes(5, 10)) == Sizes{72, 72, 72, 72, 64});
  spec.down.select = ScalingRules::Select::disabled;
  CHECK(course(spec, 80, {10}) == Sizes{80});
}

/// Each pod of "hot" uses twice its request, and each of "cold" a tenth. It stands at 30 s.
Cluster autoscaled(const std::string& image, std::int64_t replicas, AutoscalerSpec spec) {
  Cluster c(
      {.nodes = usual_nodes(2),
       .kubectl = R"("images": [{"name": "hot", "idle_millicores": 200}, {"name": "cold", "idle_millicores": 10}])"});
  c.run_until(10s).send({Verb::create, Ref(workload(Kind::deployment, "web", replicas, pod_with(image, {100, 0})))});
  spec.target = {Kind::deployment, "default", "web"};
  if (spec.metrics.empty()) spec.metrics = {{.utilization = 50}};
  c.run_until(30s).send(
      {Verb::create, Ref(Object{.key = {Kind::autoscaler, "default", "web"}, .spec = Stanza::of(spec)})});
  return c;
}
std::int64_t replicas_of(const Cluster& c) { return c.find(Kind::deployment, "web")->replicas; }
AutoscalerStatus status_of(const Cluster& c) { return c.find(Kind::autoscaler, "web")->status.as<AutoscalerStatus>(); }

TEST_CASE("an autoscaler adds pods by what the kubelets measure, up to its maximum", "[kubernetes]") {
  Cluster c = autoscaled("hot", 1, {.max_replicas = 6});
  CHECK(replicas_of(c.run_for(3min)) == 6);
  CHECK(status_of(c) == AutoscalerStatus{6, 6, {200}, "TooManyReplicas"});
  std::vector<std::string> told;
  for (const Event& event : c.role<ControllerManager>("cm").events.latest)
    if (event.reason == "SuccessfulRescale") told.push_back(event.message);
  REQUIRE(told.size() == 2);
  CHECK(told[0] == "New size: 4; reason: cpu resource utilization (percentage of request) above target");
  c.send(request_for(Verb::remove, {Kind::autoscaler, "default", "web"}));
  const MetricsServer& server = c.run_for(20s).role<ControllerManager>("cm").metrics_server;
  CHECK(server == MetricsServer{});
}

TEST_CASE("an autoscaler removes pods only after five minutes, and leaves a target at zero alone", "[kubernetes]") {
  Cluster c = autoscaled("cold", 5, {.min_replicas = 2, .max_replicas = 6});
  CHECK(replicas_of(c.run_for(300s)) == 5);
  CHECK(status_of(c).reason == "ScaleDownStabilized");
  CHECK(replicas_of(c.run_for(31s)) == 2);
  c.type({.action = Action::scale, .object = "deploy/web", .replicas = 0});
  CHECK(replicas_of(c.run_for(1min)) == 0);
  CHECK(status_of(c).reason == "ScalingDisabled");
  c.type({.action = Action::scale, .object = "deploy/web", .replicas = 1});
  CHECK(replicas_of(c.run_for(16s)) == 2);
}

TEST_CASE("a metric that fails lets an autoscaler go up, but not down", "[kubernetes]") {
  const AutoscalerSpec spec{.max_replicas = 4, .metrics = {{.memory = true, .utilization = 50}, {.utilization = 50}}};
  CHECK(replicas_of(autoscaled("hot", 3, spec).run_for(90s)) == 4);
  Cluster cold = autoscaled("cold", 3, spec);
  CHECK(replicas_of(cold.run_for(7min)) == 3);
  CHECK(status_of(cold).reason == "FailedGetResourceMetric");
}

TEST_CASE("the pods of a node that stops answering lose their metrics", "[kubernetes]") {
  Cluster c = autoscaled("cold", 2, {.min_replicas = 2, .max_replicas = 2});
  REQUIRE(c.run_for(40s).role<ControllerManager>("cm").metrics_server.metrics.size() == 2);
  c.world.apply(command::Crash{c.world.find("n1")});
  CHECK(c.run_for(31s).role<ControllerManager>("cm").metrics_server.metrics.size() == 1);
}

}  // namespace netsplit::kubernetes::pod_autoscaler_test
