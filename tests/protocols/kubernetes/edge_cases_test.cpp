// Rules of kubectl, the API server and the controllers that show only in corner cases.
#include "core/protocols/kubernetes/api_server/api_server.h"
#include "core/protocols/kubernetes/network/pod_messages.h"
#include "tests/protocols/kubernetes/workloads_lab.h"

namespace netsplit::kubernetes::fine_print_test {

using namespace lab;

/// As the API server would, on what etcd has.
Decision decided(const Cluster& c, const Request& request) {
  return decide(request, {{}, c.store(), {}, c.world.now()});
}

TEST_CASE("the first apply without replicas resets them to 1, and later ones leave them alone", "[kubernetes]") {
  for (const Kind kind : {Kind::deployment, Kind::stateful_set}) {
    Cluster c({});
    const std::string object = Key{kind, "default", "web"}.text();
    const auto apply = [&](std::int64_t replicas) {
      c.run_for(2s).send({Verb::apply, Ref(workload(kind, "web", replicas, pod_with("web")))});
      return c.find(kind, "web")->replicas;
    };
    CHECK(apply(3) == 3);
    c.type({.action = Action::scale, .object = object, .replicas = 8});
    c.run_for(1s).type({.action = Action::set_image, .object = object, .image = "web:2"});
    CHECK(apply(Object::kUnsaid) == 1);
    c.type({.action = Action::scale, .object = object, .replicas = 8});
    CHECK(apply(Object::kUnsaid) == 8);
    CHECK(apply(2) == 2);
  }
}

TEST_CASE("rollout undo goes to a numbered revision, which then gets a new number", "[kubernetes]") {
  for (const Kind kind : {Kind::deployment, Kind::stateful_set, Kind::daemon_set}) {
    Workloads c;
    const std::string object = Key{kind, "default", "web"}.text();
    const auto undo = [&](std::int64_t revision) {
      c.type({.action = Action::undo, .object = object, .to_revision = revision});
      c.settle();
      return workload_spec(*c.find(kind, "web")).pod.spec.as<PodSpec>().containers[0].image;
    };
    c.create(workload(kind, "web", 1, pod_with("v1")));
    for (const char* image : {"v2", "v3"}) c.set_image(object, image);
    CHECK(undo(1) == "v1");
    CHECK(c.terminal().ends_with("--to-revision=1\n" + object + " rolled back\n"));
    CHECK(undo(1) == "v1");
    CHECK(c.terminal().ends_with("error: unable to find specified revision 1 in history\n"));
    CHECK(undo(4) == "v1");
    CHECK(c.terminal().ends_with("skipped rollback (current template already matches revision 4)\n"));
    CHECK(undo(0) == "v3");
    if (kind != Kind::deployment) continue;
    c.edit(kind, "web", [](WorkloadSpec& spec) { spec.strategy.paused = true; });
    CHECK(undo(2) == "v3");
    CHECK(c.terminal().ends_with("paused deployment; resume it first\n"));
  }
}

TEST_CASE("a quota holds once it is counted, for each container, and names all that is exceeded", "[kubernetes]") {
  Cluster c({});
  Object quota{.key = {Kind::resource_quota, "default", "q"},
               .spec = Stanza::of(Quota{{{"requests.cpu", 100}, {"requests.memory", kMebibyte}}})};
  c.run_until(2s).send({Verb::create, Ref(quota)});
  PodSpec spec = pod_with("web", {200, 2 * kMebibyte});
  const auto refusal = [&] { return decided(c, {Verb::create, Ref(pod("p", spec))}).message; };
  CHECK(refusal().empty());
  quota.status = Stanza::of(Quota{{{"requests.cpu", 50}, {"requests.memory", 0}}});
  c.send({Verb::update_status, Ref(quota)});
  CHECK(refusal() ==
        "pods \"p\" is forbidden: exceeded quota: q, requested: requests.cpu=200m,requests.memory=2Mi, "
        "used: requests.cpu=50m,requests.memory=0, limited: requests.cpu=100m,requests.memory=1Mi");
  spec = pod_with("web", {10, 1000});
  CHECK(refusal().empty());
  spec.init_containers = {{.name = "setup"}};
  spec.containers.push_back({.name = "log", .requests = {10, 0}});
  CHECK(refusal().ends_with("failed quota: q: must specify requests.cpu for: setup; requests.memory for: log,setup"));
}

TEST_CASE("a deleted Namespace loses its pods after 5 s, and the rest when they are gone", "[kubernetes]") {
  Workloads c;
  const Key shop{Kind::name_space, {}, "shop"};
  c.create({.key = shop});
  Object web = workload(Kind::deployment, "web", 1, pod_with("web"));
  web.key.space = "shop";
  c.create(web);
  c.step();
  c.send(request_for(Verb::remove, shop));
  CHECK_FALSE(c.run_for(4900ms).all(Kind::pod).at(0)->is_terminating());
  CHECK(c.run_for(200ms).all(Kind::pod).at(0)->is_terminating());
  CHECK(c.run_for(20s).find(Kind::deployment, "web", "shop"));
  c.step();
  CHECK_FALSE(c.find(Kind::deployment, "web", "shop"));
  CHECK_FALSE(c.find(Kind::name_space, "shop"));
  CHECK(c.manager().loops.garbage_collector.controller.emptying.empty());
}

TEST_CASE("a terminating pod cannot be bound, and stays when it is deleted again without a grace period",
          "[kubernetes]") {
  Workloads c;
  c.create(pod("p", pod_with("web")));
  c.step();
  const auto binding = [&] { return decided(c, patch(Verb::bind, *c.find(Kind::pod, "p"))).message; };
  CHECK(binding() == "Operation cannot be fulfilled on pods/binding \"p\": pod p is already assigned to node \"n\"");
  c.remove(*c.find(Kind::pod, "p"));
  CHECK(binding().ends_with("pod p is being deleted, cannot be assigned to a host"));
  c.report(*c.find(Kind::pod, "p"), {.phase = PodStatus::Phase::failed});
  c.remove(*c.find(Kind::pod, "p"));
  CHECK(c.find(Kind::pod, "p"));
}

TEST_CASE("mutating webhooks are asked one after the other, and validating ones all at once", "[kubernetes]") {
  // Both lead to a node that is down.
  const auto outcome = [](Kind kind, bool first_fails_closed) {
    Cluster c({.nodes = R"({"name": "n1", "role": "kubernetes.node"})"});
    c.run_until(2s).world.apply(command::Crash{c.world.find("n1")});
    c.send(
        {Verb::create, Ref(Object{.key = {Kind::endpoint_slice, "default", "hook"},
                                  .labels = Frozen(Labels{{std::string(kServiceNameLabel), "hook"}}),
                                  .spec = Stanza::of(SliceSpec{{{.address = c.world.find("n1"), .ready = true}}})})});
    const Webhook first{.name = "a",
                        .service = {Kind::service, "default", "hook"},
                        .rules = {{{""}, {"pods"}, {"CREATE"}}},
                        .fails_closed = first_fails_closed,
                        .timeout = 3s};
    Webhook second = first;
    second.fails_closed = false;
    second.timeout = 5s;
    c.send({Verb::create, Ref(Object{.key = {kind, {}, "hooks"}, .spec = Stanza::of(WebhooksSpec{{first, second}})})});
    c.send({Verb::create, Ref(pod("p", pod_with("web")))});
    int seconds = 0;
    for (; !c.role<ApiServer>("api").jobs.empty() && seconds < 20; ++seconds) c.run_for(1s);
    CHECK(c.role<ApiServer>("api").calls.empty());
    CHECK(bool{c.find(Kind::pod, "p")} != first_fails_closed);
    return seconds;
  };
  CHECK(outcome(Kind::mutating_webhooks, false) == 8);
  CHECK(outcome(Kind::mutating_webhooks, true) == 3);
  CHECK(outcome(Kind::validating_webhooks, false) == 5);
  CHECK(outcome(Kind::validating_webhooks, true) == 5);
}

TEST_CASE("a long list takes no more seats than a small priority level can spare", "[kubernetes]") {
  CHECK(seats_for({}, User::workload, 250) == 3);
  CHECK(seats_for({}, User::workload, 5000) == 10);
  CHECK(seats_for({.seats = 98}, User::workload, 5000) == 6);
  CHECK(seats_for({.seats = 5}, User::workload, 5000) == 1);
}

TEST_CASE("a container has a metric at its first scrape if it is 10 to 15 s old, and none across a restart",
          "[kubernetes]") {
  const auto millicores = [](Time started, Time scraped_before) -> std::int64_t {
    MetricsServer server{.points = {{1, {scraped_before, 1s}}}, .resolution = 15s};
    Outbox out;
    const PodUsage::Sample sample{
        .pod = 1, .cpu = 4s, .ended_cpu = 1600ms, .first_start = started, .last_start = started};
    server.receive(Value::of(PodUsage{100s, {sample}}), out);
    return server.metrics.empty() ? -1 : server.metrics.at(1).use.cpu;
  };
  CHECK(millicores(88s, kForever) == 200);
  CHECK(millicores(91s, kForever) == -1);
  CHECK(millicores(80s, kForever) == -1);
  CHECK(millicores(80s, 85s) == 200);
  CHECK(millicores(95s, 85s) == -1);
}

}  // namespace netsplit::kubernetes::fine_print_test
