#include <algorithm>

#include "core/protocols/kubernetes/controllers/controller_manager.h"
#include "tests/protocols/kubernetes/lab.h"
#include "tests/thorough.h"

namespace netsplit::kubernetes::node_lifecycle_test {

using namespace lab;

/// One pod on each node, "p1" on "n1" and so on. It stands at 30 s.
Cluster with_a_pod_on_each(int nodes, std::uint64_t seed = 1) {
  Cluster c({.nodes = usual_nodes(nodes), .seed = seed});
  c.run_until(10s);
  for (int i = 1; i <= nodes; ++i) {
    Object bound = pod(fmt::format("p{}", i), pod_with("web"));
    bound.node = fmt::format("n{}", i);
    c.send({Verb::create, Ref(bound)});
  }
  c.run_until(30s);
  return c;
}

void cut_off(Cluster& c, int first, int last) {
  command::Cut cut{.name = "cut", .to = {c.world.find("api")}};
  for (int i = first; i <= last; ++i) cut.from.push_back(c.world.find(fmt::format("n{}", i)));
  c.world.apply(cut);
}

template <class Condition>
Duration time_until(Cluster& c, const Condition& holds) {
  const Time start = c.world.now();
  while (!holds() && c.world.now() < start + 20min) c.run_for(100ms);
  return c.world.now() - start;
}

std::string taints_of(const Cluster& c, const std::string& node) {
  std::string text;
  for (const Taint& taint : node_spec(*c.find(Kind::node, node)).taints)
    text += taint.key.substr(taint.key.find('/') + 1) + (taint.effect == Taint::Effect::no_execute ? "! " : " ");
  return text;
}

std::vector<Time> deletions(const Cluster& c) {
  std::vector<Time> moments;
  for (const Ref& pod : c.all(Kind::pod))
    if (pod->is_terminating()) moments.push_back(pod->deletion - pod->grace);
  std::sort(moments.begin(), moments.end());
  return moments;
}

void add_taint(Cluster& c, const std::string& name, const Taint& taint) {
  Object node = *c.find(Kind::node, name);
  NodeSpec spec = node_spec(node);
  spec.taints.push_back(taint);
  node.spec = Stanza::of(spec);
  c.send({Verb::update, Ref(node)});
}

TEST_CASE("a dead node's pods are not ready after 40 to 60 s, and deleted after 340 to 360 s (C14)", "[kubernetes]") {
  for (int seed = 1; seed <= thorough(8, 2); ++seed) {
    CAPTURE(seed);
    Cluster c = with_a_pod_on_each(2, seed);
    c.run_for(seed * 1300ms);
    REQUIRE(pod_status(*c.find(Kind::pod, "p1")).ready);
    REQUIRE(taints_of(c, "n1").empty());
    const Time died = c.world.now();
    c.world.apply(command::Crash{c.world.find("n1")});
    const Duration unready = time_until(c, [&] { return !pod_status(*c.find(Kind::pod, "p1")).ready; });
    CHECK((unready >= 40s && unready <= 60s));
    CHECK(node_status(*c.find(Kind::node, "n1")).ready == NodeStatus::Ready::unknown);
    const std::vector<Time> deleted = deletions(c.run_until(died + 400s));
    REQUIRE(deleted.size() == 1);
    CHECK((deleted[0] >= died + 340s && deleted[0] <= died + 360s));
    CHECK(taints_of(c, "n1") == "unreachable unreachable! ");
    CHECK(is_healthy(*c.find(Kind::pod, "p2")));
  }
}

TEST_CASE("a node that comes back in time loses its taints, and keeps its pods", "[kubernetes]") {
  Cluster c = with_a_pod_on_each(2);
  cut_off(c, 1, 1);
  REQUIRE(taints_of(c.run_for(200s), "n1") == "unreachable unreachable! ");
  c.world.apply(command::Heal{});
  CHECK(taints_of(c.run_for(300s), "n1").empty());
  CHECK(is_healthy(*c.find(Kind::pod, "p1")));
}

TEST_CASE("of ten nodes, five that are cut off lose their pods 10 s apart, and six keep most", "[kubernetes]") {
  Cluster five = with_a_pod_on_each(10);
  Cluster six = five;
  cut_off(five, 1, 5);
  const std::vector<Time> deleted = deletions(five.run_for(420s));
  REQUIRE(deleted.size() == 5);
  for (std::size_t i = 1; i < deleted.size(); ++i) CHECK(std::chrono::abs(deleted[i] - deleted[i - 1] - 10s) < 500ms);
  cut_off(six, 1, 6);
  CHECK(deletions(six.run_for(600s)).size() <= 2);
}

TEST_CASE("an unhealthy zone that is large gets a taint every 100 s", "[kubernetes]") {
  Cluster c({.nodes = R"({"name": "cm", "role": "kubernetes.controller_manager",
      "config": {"large-cluster-size-threshold": 4}}, {"name": "n1..n5", "role": "kubernetes.node"})"});
  cut_off(c.run_until(30s), 1, 4);
  const auto tainted = [&] {
    int count = 0;
    for (const Ref& node : c.all(Kind::node)) count += taints_of(c, node->key.name).ends_with("! ") ? 1 : 0;
    return count;
  };
  c.run_for(70s);
  const int first = tainted();
  CHECK(first <= 2);
  c.run_for(100s);
  CHECK(tainted() == first + 1);
}

TEST_CASE("a zone that is wholly down is evicted from, unless all zones are", "[kubernetes]") {
  Cluster one_zone = with_a_pod_on_each(4);
  for (const char* name : {"node/n1", "node/n2", "node/n3"})
    one_zone.type({.action = Action::label, .object = name, .label = "topology.kubernetes.io/zone=lost"});
  Cluster all = one_zone.run_for(10s);
  cut_off(one_zone, 1, 3);
  CHECK(deletions(one_zone.run_for(500s)).size() == 3);
  cut_off(all, 1, 4);
  CHECK(deletions(all.run_for(500s)).empty());
  for (const Ref& node : all.all(Kind::node)) CHECK(taints_of(all, node->key.name) == "unreachable ");
}

TEST_CASE("a node's clock has no say in whether it is alive", "[kubernetes]") {
  Cluster c = with_a_pod_on_each(2);
  c.world.apply(command::StepClock{c.world.find("n1"), 1h});
  c.world.apply(command::StepClock{c.world.find("cm"), 2h});
  c.run_for(120s);
  CHECK(taints_of(c, "n1") + taints_of(c, "n2") == "");
}

TEST_CASE("a cordon is a taint", "[kubernetes]") {
  Cluster c = with_a_pod_on_each(1);
  c.type({.action = Action::cordon, .object = "node/n1"});
  CHECK(taints_of(c.run_for(1s), "n1") == "unschedulable ");
  c.type({.action = Action::uncordon, .object = "node/n1"});
  CHECK(taints_of(c.run_for(1s), "n1").empty());
}

TEST_CASE("a NoExecute taint evicts each pod when its own toleration ends", "[kubernetes]") {
  Cluster c = with_a_pod_on_each(1);
  for (const std::optional<Duration> lasts : {std::optional<Duration>(20s), std::optional<Duration>()}) {
    PodSpec spec = pod_with("web");
    spec.node_name = "n1";
    spec.placement.tolerations = {{.key = "repair", .exists = true, .lasts = lasts}};
    c.send({Verb::create, Ref(pod(lasts ? "brief" : "lasting", spec))});
  }
  const auto stays = [&](const std::string& name) {
    const Ref found = c.find(Kind::pod, name);
    return found && !found->is_terminating();
  };
  add_taint(c.run_for(10s), "n1", {"repair", {}, Taint::Effect::no_execute});
  c.run_for(19s);
  CHECK(!stays("p1"));
  CHECK(stays("brief"));
  c.run_for(2s);
  CHECK(!stays("brief"));
  c.run_for(10min);
  CHECK(stays("lasting"));
}

TEST_CASE("the pods of a deleted Node are collected after the quarantine", "[kubernetes]") {
  Cluster c = with_a_pod_on_each(2);
  c.world.apply(command::Crash{c.world.find("n1")});
  c.send(request_for(Verb::remove, {Kind::node, {}, "n1"}));
  const Duration gone = time_until(c, [&] { return !c.find(Kind::pod, "p1"); });
  CHECK((gone >= 40s && gone <= 61s));
  CHECK(c.find(Kind::pod, "p2"));
  CHECK(c.run_for(1min).role<ControllerManager>("cm").loops.pod_collector.controller.quarantine.empty());
}

TEST_CASE("the out-of-service taint frees the pods of a dead node", "[kubernetes]") {
  Cluster c = with_a_pod_on_each(2);
  c.world.apply(command::Crash{c.world.find("n1")});
  add_taint(c.run_for(70s), "n1", {"node.kubernetes.io/out-of-service", "nodeshutdown", Taint::Effect::no_execute});
  CHECK(!c.run_for(21s).find(Kind::pod, "p1"));
}

TEST_CASE("the next controller manager leads 13 to 24 s after the leader's crash (C15)", "[kubernetes]") {
  for (int seed = 1; seed <= thorough(100, 5); ++seed) {
    Cluster c({.nodes = R"({"name": "cm1..cm2", "role": "kubernetes.controller_manager"})",
               .seed = static_cast<std::uint64_t>(seed)});
    const auto leads = [&](std::string_view name) { return c.role<ControllerManager>(name).election.leads(); };
    c.run_until(20s + seed * 70ms);
    REQUIRE(leads("cm1") != leads("cm2"));
    const std::string_view next = leads("cm1") ? "cm2" : "cm1";
    c.world.apply(command::Crash{c.world.find(leads("cm1") ? "cm1" : "cm2")});
    const Duration waited = time_until(c, [&] { return leads(next); });
    CAPTURE(seed, waited / 1ms);
    CHECK((waited >= 13s && waited <= 24s));
  }
}

}  // namespace netsplit::kubernetes::node_lifecycle_test
