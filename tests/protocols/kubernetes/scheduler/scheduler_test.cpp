#include "core/protocols/kubernetes/scheduler/scheduler.h"

#include <set>

#include "core/protocols/kubernetes/objects/policies.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::scheduler_test {

using namespace lab;
using scheduling::Numbers;
using Names = std::vector<std::string>;

const std::string kHost(kHostnameLabel);
const std::string kZone(kZoneLabel);
const Labels kWeb{{"app", "web"}};
const Labels kDb{{"app", "db"}};

Object node(const std::string& name, Labels labels = {}, Resources size = {4000, 8000 * kMebibyte},
            NodeSpec spec = {}) {
  labels[kHost] = name;
  return {.key = {Kind::node, {}, name},
          .labels = Frozen(std::move(labels)),
          .spec = Stanza::of(std::move(spec)),
          .status = Stanza::of(NodeStatus{.allocatable = size, .most_pods = 110})};
}

PodSpec placed(Placement placement, Resources requests = {}) {
  PodSpec spec = pod_with("web", requests);
  spec.placement = std::move(placement);
  return spec;
}

PodSpec ranked(std::int64_t priority, std::int64_t cpu) {
  PodSpec spec = pod_with("web", {cpu, 0});
  spec.priority = priority;
  spec.priority_class = priority == 0 ? "" : "p" + std::to_string(priority);
  return spec;
}

/// The plugins alone. Answers come in the order in which the nodes were given.
struct Bench {
  scheduling::NodeIndex node_index;
  Cache cache;
  scheduling::ScoringConfig scoring;
  Uid last = 0;

  explicit Bench(const std::vector<Object>& nodes) {
    for (const Object& n : nodes) node_index.set_node(n.key.name, Ref(n));
  }
  Ref made(Object object) {
    object.uid = ++last;
    return Ref(std::move(object));
  }
  void run(const std::string& on, const PodSpec& spec, const Labels& labels = {}, std::int64_t count = 1) {
    for (; count > 0; --count) node_index.add(made(pod("p", spec, labels)), on);
  }
  std::vector<Unfit> filter(const PodSpec& spec, const Labels& labels = {}) {
    scheduling::Filters filters(node_index, made(pod("new", spec, labels)));
    std::vector<Unfit> answers;
    for (scheduling::Slot slot = 0; slot < node_index.node_infos.size(); ++slot) answers.push_back(filters.check(slot));
    return answers;
  }
  Numbers score(ScorePlugin plugin, const PodSpec& spec, const Labels& labels = {}) {
    const scheduling::Filters filters(node_index, made(pod("new", spec, labels)));
    std::vector<Attempt::Examined> rows(node_index.node_infos.size());
    std::vector<scheduling::Feasible> nodes;
    for (scheduling::Slot slot = 0; slot < rows.size(); ++slot) nodes.push_back({slot, &rows[slot]});
    scheduling::score(filters, cache, scoring, nodes);
    Numbers scores;
    for (const Attempt::Examined& row : rows) scores.push_back(row.scores[static_cast<std::size_t>(plugin)]);
    return scores;
  }
};
using Answers = std::vector<Unfit>;

Bench two_zones() {
  return Bench({node("a1", {{kZone, "a"}}), node("a2", {{kZone, "a"}}), node("b1", {{kZone, "b"}}), node("none")});
}

TEST_CASE("LeastAllocated and BalancedAllocation give Kubernetes' numbers (C1)", "[kubernetes]") {
  Bench b({node("a", {}, {4000, 10000}), node("b", {}, {6000, 10000})});
  const PodSpec spec = pod_with("web", {3000, 5000});
  CHECK(b.score(ScorePlugin::fit, spec) == Numbers{37, 50});
  CHECK(b.score(ScorePlugin::balanced, spec) == Numbers{87, 100});
  b.scoring.strategy = scheduling::ScoringConfig::Strategy::most_allocated;
  CHECK(b.score(ScorePlugin::fit, spec) == Numbers{62, 50});
}

TEST_CASE("a pod without requests counts 100m and 200Mi for scores, and nothing for filters", "[kubernetes]") {
  Bench b({node("a", {}, {1000, 1000 * kMebibyte}), node("b", {}, {1000, 1000 * kMebibyte})});
  b.run("b", pod_with("web"), {}, 20);
  CHECK(b.score(ScorePlugin::fit, pod_with("web")) == Numbers{85, 0});
  CHECK(b.score(ScorePlugin::balanced, pod_with("web")) == Numbers{0, 0});
  CHECK(b.filter(pod_with("web", {1000, 0})) == Answers{0, 0});
}

TEST_CASE("the largest machines are scored without overflow", "[kubernetes]") {
  constexpr std::int64_t kMost = std::int64_t{1} << 44;
  Bench b({node("a", {}, {kMost, kMost}), node("b", {}, {})});
  CHECK(b.score(ScorePlugin::balanced, pod_with("web", {kMost, kMost / 2})) == Numbers{75, 100});
  CHECK(b.score(ScorePlugin::fit, pod_with("web", {kMost, kMost / 2})) == Numbers{25, 0});
}

TEST_CASE("PodTopologySpread gives Kubernetes' numbers (C2)", "[kubernetes]") {
  const auto scores = [](const Numbers& held, std::int64_t skew) {
    Bench b({node("0"), node("1"), node("2"), node("3")});
    for (std::size_t i = 0; i < held.size(); ++i) b.run(std::to_string(i), pod_with("web"), kWeb, held[i]);
    b.run("2", pod_with("db"), kDb);
    return b.score(ScorePlugin::spread, placed({.spread = {{skew, kHost, false, selector_of(kWeb)}}}), kWeb);
  };
  CHECK(scores({2, 1, 0, 3}, 1) == Numbers{20, 60, 100, 0});
  CHECK(scores({2, 1, 0, 3}, 2) == Numbers{33, 66, 100, 16});
  CHECK(scores({4, 3, 2, 1}, 3) == Numbers{44, 66, 77, 100});
}

TEST_CASE("the pods of a service are spread over hosts and zones by default", "[kubernetes]") {
  Bench b({node("a1", {{kZone, "a"}}), node("a2", {{kZone, "a"}}), node("b1", {{kZone, "b"}})});
  b.run("a1", pod_with("web"), kWeb, 2);
  CHECK(b.score(ScorePlugin::spread, pod_with("web"), kWeb) == Numbers{0, 0, 0});
  const Ref service(
      Object{.key = {Kind::service, "default", "web"}, .spec = Stanza::of(ServiceSpec{selector_of(kWeb)})});
  b.cache.put(service->key, service);
  b.node_index.notice({{}, service});
  // 2 ln 5 + 2 + 2 ln 4 + 4 = 12; 2 + 2 ln 4 + 4 = 9; 2 + 4 = 6.
  CHECK(b.score(ScorePlugin::spread, pod_with("web"), kWeb) == Numbers{50, 75, 100});
}

TEST_CASE("soft taints, preferred nodes and images are scored", "[kubernetes]") {
  const Taint x{"x", {}, Taint::Effect::prefer_no_schedule};
  const Taint y{"y", {}, Taint::Effect::prefer_no_schedule};
  Object pulled = node("c", {{"disk", "ssd"}, {"gpu", "yes"}});
  pulled.status = Stanza::of(NodeStatus{.images = {{"web", 1500 * kMebibyte}}});
  Bench b({node("a", {}, {}, {false, {x, y}}), node("b", {{"disk", "ssd"}}, {}, {false, {x}}), pulled});
  CHECK(b.score(ScorePlugin::taints, pod_with("web")) == Numbers{0, 50, 100});
  CHECK(b.score(ScorePlugin::taints, placed({.tolerations = {{"x", true}}})) == Numbers{0, 100, 100});
  const PodSpec picky =
      placed({.preferred_nodes = {{2, selector_of({{"disk", "ssd"}})}, {9, selector_of({{"gpu", "yes"}})}}});
  CHECK(b.score(ScorePlugin::node_affinity, picky) == Numbers{0, 18, 100});
  // A third of the nodes has it: (500 - 23) / (1000 - 23).
  CHECK(b.score(ScorePlugin::images, pod_with("web")) == Numbers{0, 0, 48});
  b.node_index.set_node("c", Ref(node("c")));
  CHECK(b.node_index.images.empty());
}

TEST_CASE("InterPodAffinity scores the pod's wishes and those of the pods that are there", "[kubernetes]") {
  Bench b = two_zones();
  b.run("a1", pod_with("db"), kDb);
  CHECK(b.score(ScorePlugin::pod_affinity, placed({.affinities = {{false, 10, selector_of(kDb), {}, kZone}}})) ==
        Numbers{100, 100, 0, 0});
  b.run("b1", placed({.affinities = {{true, 3, selector_of(kWeb), {}, kHost}}}));
  b.run("a2", placed({.affinities = {{false, 0, selector_of(kWeb), {}, kHost}}}));
  CHECK(b.score(ScorePlugin::pod_affinity, pod_with("web"), kWeb) == Numbers{75, 100, 0, 75});
}

TEST_CASE("cordons, taints, selectors, ports and resources keep a pod out", "[kubernetes]") {
  const Labels ssd{{"disk", "ssd"}};
  Bench b({node("cordoned", ssd, {9000, 9000}, {true}), node("tainted", ssd, {9000, 9000}, {false, {{"gpu", "yes"}}}),
           node("other"), node("port", ssd), node("small", ssd, {999, 999}), node("full", ssd),
           node("exact", ssd, {1000, 1000})});
  PodSpec spec = placed({.node_selector = selector_of(ssd)}, {1000, 1000});
  spec.host_ports = {80};
  b.run("port", spec);
  b.run("full", pod_with("web"), {}, 110);
  CHECK(b.filter(spec) == Answers{unfit::kCordoned, unfit::kTaint, unfit::kNodeAffinity, unfit::kPorts,
                                  unfit::kCpu | unfit::kMemory, unfit::kPods, 0});
  spec.host_ports = {81};
  spec.placement = {.tolerations = {{{}, true}}};
  CHECK(b.filter(spec) == Answers{0, 0, 0, 0, unfit::kCpu | unfit::kMemory, unfit::kPods, 0});
}

TEST_CASE("a required spread counts the domains that the pod may go to, and no terminating pod", "[kubernetes]") {
  Bench b = two_zones();
  Placement spread{.spread = {{1, kZone, true, selector_of(kWeb)}}};
  b.run("a1", pod_with("web"), kWeb);
  Object leaving = pod("leaving", pod_with("web"), kWeb);
  leaving.deletion = 30s;
  b.node_index.add(b.made(leaving), "b1");
  CHECK(b.filter(placed(spread), kWeb) == Answers{unfit::kSpread, unfit::kSpread, 0, unfit::kSpreadLabel});
  CHECK(b.filter(placed(spread), kDb) == Answers{0, 0, 0, unfit::kSpreadLabel});
  spread.spread[0].match_label_keys = {"version"};
  CHECK(b.filter(placed(spread), {{"app", "web"}, {"version", "2"}}) == Answers{0, 0, 0, unfit::kSpreadLabel});
  spread.node_selector = selector_of({{kZone, "a"}});
  CHECK(b.filter(placed(spread), kWeb) == Answers{0, 0, unfit::kNodeAffinity, unfit::kNodeAffinity});
}

TEST_CASE("required affinities hold in both directions, and let the first of a group in", "[kubernetes]") {
  using namespace unfit;
  Bench b = two_zones();
  const PodSpec with_db = placed({.affinities = {{false, 0, selector_of(kDb), {}, kZone}}});
  CHECK(b.filter(with_db, kWeb) == Answers(4, kPodAffinity));
  CHECK(b.filter(with_db, kDb) == Answers{0, 0, 0, kPodAffinity});
  b.run("a1", placed({.affinities = {{true, 0, selector_of(kWeb), {}, kHost}}}), kDb);
  CHECK(b.filter(with_db, kDb) == Answers{0, 0, kPodAffinity, kPodAffinity});
  CHECK(b.filter(pod_with("web"), kWeb) == Answers{kOthersAntiAffinity, 0, 0, 0});
  CHECK(b.filter(placed({.affinities = {{true, 0, selector_of(kDb), {}, kZone}}})) ==
        Answers{kAntiAffinity, kAntiAffinity, 0, 0});
  CHECK(b.filter(placed({.affinities = {{true, 0, selector_of(kDb), {"elsewhere"}, kZone}}})) == Answers(4, 0));
}

TEST_CASE("a large cluster is searched in part, one node of each zone in turn", "[kubernetes]") {
  CHECK(scheduling::enough_nodes(99, 0) == 99);
  CHECK(scheduling::enough_nodes(150, 0) == 100);
  CHECK(scheduling::enough_nodes(1000, 0) == 420);
  CHECK(scheduling::enough_nodes(6000, 0) == 300);
  CHECK(scheduling::enough_nodes(1000, 100) == 1000);
  CHECK(two_zones().node_index.order() == std::vector<scheduling::Slot>{3, 0, 2, 1});
}

TEST_CASE("the scheduler's cache forgets what is gone", "[kubernetes]") {
  Bench b({node("a")});
  b.run("a", placed({.affinities = {{true, 0, selector_of(kWeb), {}, kHost}}}, {1, 1}), kDb, 2);
  b.node_index.set_node("a", {});
  CHECK(b.node_index.order().empty());
  for (const Uid uid : {1, 2, 2}) b.node_index.remove(uid, "a");
  CHECK(b.node_index.node_infos[0].requested == Resources{});
  CHECK(b.node_index.slots.size() + b.node_index.pod_classes.size() + b.node_index.labelled.size() +
            b.node_index.with_affinities.size() + b.node_index.priorities.size() ==
        0);
}

TEST_CASE("the attempts are bounded, and keep the last one of each pod", "[kubernetes]") {
  Attempts attempts;
  attempts.record({.pod = {Kind::pod, "default", "once"}, .uid = 1});
  for (int i = 0; i < 2000; ++i)
    attempts.record({.pod = {Kind::pod, "default", "often"}, .uid = 2, .at = ms(i), .message = std::string(3000, 'x')});
  CHECK(attempts.latest.size() < 600);
  CHECK(attempts.last_of({Kind::pod, "default", "once"}));
  CHECK(attempts.last_of({Kind::pod, "default", "often"})->at == 1999ms);
}

/// A scheduler, and nodes that are only objects: a pod stays Terminating until the test ends it.
struct Yard : Cluster {
  explicit Yard(const std::vector<Object>& nodes, const std::string& schedulers = R"("name": "sched")")
      : Cluster({.nodes = R"({"role": "kubernetes.scheduler", )" + schedulers + '}'}) {
    run_until(10s);
    for (const Object& n : nodes) add(n);
    for (const std::int64_t value : {1, 2, 9})
      send({Verb::create, Ref(Object{.key = {Kind::priority_class, {}, "p" + std::to_string(value)},
                                     .spec = Stanza::of(PriorityClassSpec{value, false, value != 2})})});
  }
  Yard& after(Duration d) {
    run_for(d);
    return *this;
  }
  /// The update takes off the taint of a new node.
  void add(const Object& n) {
    send({Verb::create, Ref(n)});
    send({Verb::update, Ref(n)});
  }
  void create(const std::string& name, PodSpec spec, const std::string& on = {}, const Labels& labels = {}) {
    spec.node_name = on;
    send({Verb::create, Ref(pod(name, spec, labels))});
  }
  void end(const std::string& name) { send({Verb::remove, Ref(pod(name, {})), 0s}); }
  std::string node_of(const std::string& name) const { return find(Kind::pod, name)->node; }
  PodStatus status(const std::string& name) const { return pod_status(*find(Kind::pod, name)); }
  const Scheduler& scheduler() const { return role<Scheduler>("sched"); }
  Names terminating() const {
    Names names;
    for (const Ref& p : all(Kind::pod))
      if (p->is_terminating()) names.push_back(p->key.name);
    return names;
  }
};

TEST_CASE("a pending pod says why, and is bound when there is room", "[kubernetes]") {
  Yard y({node("a"), node("b"), node("c", {}, {9000, 9000}, {false, {{"gpu", "yes"}}})});
  for (const char* name : {"p", "q", "r"}) y.create(name, ranked(0, 3000));
  CHECK(std::set{y.node_of("p"), y.node_of("q")} == std::set<std::string>{"a", "b"});
  CHECK(y.status("r").reason == "Unschedulable");
  CHECK(
      y.status("r").message ==
      "0/3 nodes are available: 1 node(s) had untolerated taint {gpu: yes}, 2 Insufficient cpu. preemption: 0/3 nodes "
      "are available: 1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod.");
  CHECK(y.scheduler().events.latest.back().reason == "FailedScheduling");
  const Attempt why = *y.scheduler().attempts.last_of({Kind::pod, "default", "r"});
  CHECK(why.reasons(why.examined.at(0)) == Names{"Insufficient cpu"});
  // Taints 3 x 100, LeastAllocated (25 + 97) / 2, balance 62.
  CHECK(y.scheduler().attempts.last_of({Kind::pod, "default", "p"})->examined.at(0).total == 423);
  const std::string freed = y.node_of("p");
  y.run_for(5s).send({Verb::remove, Ref(pod("p", {}))});
  CHECK(y.node_of("r").empty());
  y.end("p");
  CHECK(y.node_of("r") == freed);
  CHECK(y.scheduler().events.latest.back().message == "Successfully assigned default/r to " + freed);
  CHECK(y.scheduler().queue == scheduling::Queue{});
}

TEST_CASE("an unschedulable pod is tried every 5 minutes, or after an event and its back-off", "[kubernetes]") {
  Yard y({node("a")});
  y.create("big", ranked(0, 5000));
  const auto times = [&] {
    Numbers seconds;
    for (const auto& attempt : y.scheduler().attempts.latest)
      seconds.push_back((attempt->at - y.scheduler().attempts.latest[0]->at) / 1s);
    return seconds;
  };
  SECTION("labels are nothing to a pod that lacks CPU") {
    y.send({Verb::update, Ref(node("a", kWeb))});
    y.run_for(11min);
    CHECK(times() == Numbers{0, 300, 600});
  }
  SECTION("new nodes are") {
    for (int i = 0; i < 70; ++i) y.after(500ms).add(node("n" + std::to_string(i)));
    CHECK(times() == Numbers{0, 1, 3, 7, 15, 25, 35});
  }
}

TEST_CASE("the queue goes by priority, and then by age", "[kubernetes]") {
  Yard y({});
  y.create("old", ranked(0, 2000));
  y.create("young", ranked(0, 2000));
  y.create("high", ranked(2, 2000));
  CHECK(y.status("old").message == "no nodes available to schedule pods");
  y.run_for(5s).send({Verb::create, Ref(node("a"))});
  y.after(5s).add(node("a"));
  CHECK(Names{y.node_of("high"), y.node_of("old"), y.node_of("young")} == Names{"a", "a", ""});
}

TEST_CASE("bindings keep to the rate limit, and assumed pods take room", "[kubernetes]") {
  Yard y({}, R"("name": "sched", "config": {"kube-api-qps": 2, "kube-api-burst": 10})");
  for (int i = 0; i < 24; ++i) y.create("p" + std::to_string(i), ranked(0, 200));
  y.run_for(30s).send({Verb::create, Ref(node("a"))});
  y.after(30s).add(node("a"));
  CHECK(y.scheduler().bound == 10);
  CHECK(y.run_for(2s).role<Scheduler>("sched").bound == 14);
  CHECK(y.run_for(30s).role<Scheduler>("sched").bound == 20);
}

TEST_CASE("preemption reprieves whom it can, and keeps the room during the grace period", "[kubernetes]") {
  Yard y({node("a")});
  y.create("middle", ranked(1, 1000), "a");
  y.create("large", ranked(0, 2000), "a");
  y.create("small", ranked(0, 500), "a");
  y.create("polite", ranked(2, 2500));
  CHECK(y.status("polite").message.ends_with("preemption: not eligible due to preemptionPolicy=Never."));
  y.end("polite");
  y.create("high", ranked(9, 2500));
  CHECK(y.terminating() == Names{"large"});
  CHECK(y.find(Kind::pod, "large")->grace == 30s);
  CHECK(y.status("high").nominated_node == "a");
  CHECK(y.scheduler().attempts.latest.back()->victims.at(0).name == "large");
  y.create("late", ranked(0, 500));
  y.run_for(6min);
  CHECK(y.node_of("late").empty());
  CHECK(y.status("high").message.ends_with("not eligible due to a terminating pod on the nominated node."));
  y.end("large");
  CHECK(y.node_of("high") == "a");
  CHECK(y.scheduler().preempted == 1);
}

TEST_CASE("preemption goes where it does the least harm", "[kubernetes]") {
  Yard y({node("a"), node("b")});
  const auto guard = [&] {
    const Object budget{.key = {Kind::disruption_budget, "default", "db"},
                        .spec = Stanza::of(BudgetSpec{selector_of(kDb), IntOrPercent{100, true}})};
    y.send({Verb::create, Ref(budget)});
  };
  y.create("a1", ranked(0, 2000), "a", kDb);
  y.create("a2", ranked(0, 2000), "a", kDb);
  Names victims{"b1"};
  SECTION("fewer victims") { y.create("b1", ranked(0, 4000), "b"); }
  SECTION("lower priority counts before that") {
    y.create("b1", ranked(1, 4000), "b");
    victims = {"a1", "a2"};
  }
  SECTION("a budget counts before all") {
    y.create("b1", ranked(1, 4000), "b");
    guard();
  }
  SECTION("but is broken if there is no other way") {
    y.create("b1", ranked(9, 4000), "b");
    guard();
    victims = {"a1", "a2"};
  }
  y.create("high", ranked(9, 4000));
  CHECK(y.terminating() == victims);
}

TEST_CASE("preemption ends an anti-affinity, and takes a nomination from a pod of lower priority", "[kubernetes]") {
  Yard y({node("a")});
  y.create("db", ranked(0, 100), "a", kDb);
  y.create("other", ranked(0, 100), "a");
  PodSpec middle = ranked(1, 3000);
  PodSpec high = ranked(9, 3000);
  middle.placement.affinities = high.placement.affinities = {{true, 0, selector_of(kDb), {}, kHost}};
  y.create("middle", middle);
  CHECK(y.status("middle").nominated_node == "a");
  y.create("high", high);
  y.run_for(5s);
  CHECK(y.status("middle").nominated_node.empty());
  CHECK(y.terminating() == Names{"db"});
  y.end("db");
  CHECK(y.node_of("high") == "a");
}

TEST_CASE("another copy of the scheduler takes over, with the nominations", "[kubernetes]") {
  Yard y({node("a")}, R"("name": "s1..s2")");
  y.create("low", ranked(0, 4000));
  y.create("high", ranked(9, 4000));
  REQUIRE(y.terminating() == Names{"low"});
  const bool first = y.role<Scheduler>("s1").election.leads();
  CHECK(y.role<Scheduler>(first ? "s2" : "s1").attempts.latest.empty());
  y.world.apply(command::Crash{y.world.find(first ? "s1" : "s2")});
  y.run_for(30s);
  CHECK(y.status("high").nominated_node == "a");
  y.end("low");
  CHECK(y.node_of("high") == "a");
}

TEST_CASE("a scheduler whose longest back-off is below its first is refused", "[kubernetes]") {
  const auto loaded = load_scenario(R"({"version": 1, "until": "1s", "nodes": [
      {"name": "etcd", "role": "kubernetes.etcd"}, {"name": "api", "role": "kubernetes.api_server"},
      {"name": "s", "role": "kubernetes.scheduler", "config": {"pod_initial_backoff": "20s"}}]})",
                                    "test");
  CHECK(std::get<InputError>(loaded).line().find("pod_max_backoff") != std::string::npos);
}

TEST_CASE("no node is overbooked when messages are lost", "[kubernetes]") {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    Cluster c({.nodes = R"({"name": "s1..s2", "role": "kubernetes.scheduler"})",
               .rest = R"("network": {"default": {"latency": "1ms", "loss": 0.1}})",
               .seed = seed});
    c.run_until(2s);
    for (int round = 0; round < 6; ++round, c.run_for(15s)) {
      for (const char* name : {"a", "b"}) c.send({Verb::apply, Ref(node(name))});
      for (int i = 0; i < 12; ++i) c.send({Verb::create, Ref(pod("p" + std::to_string(i), ranked(0, 1000)))});
    }
    std::map<std::string, int> pods;
    for (const Ref& p : c.run_for(5min).all(Kind::pod)) ++pods[p->node];
    CHECK(pods["a"] == 4);
    CHECK(pods["b"] == 4);
  }
}

}  // namespace netsplit::kubernetes::scheduler_test
