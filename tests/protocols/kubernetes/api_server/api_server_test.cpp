#include "core/protocols/kubernetes/api_server/api_server.h"
#include "core/protocols/kubernetes/controllers/controller_manager.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::api_test {

using namespace lab;

Request creation(Object object) { return {Verb::create, Ref(std::move(object))}; }
template <class Spec>
Request creation(const Key& key, Spec spec) {
  return creation({.key = key, .spec = Stanza::of(std::move(spec))});
}
const Client& manager_of(const Cluster& c) { return c.role<ControllerManager>("cm").client; }

TEST_CASE("Kubernetes' quantities are read as the API server reads them", "[kubernetes]") {
  CHECK(parse_cpu("250m") == 250);
  CHECK(parse_cpu("1.5") == 1500);
  CHECK(parse_cpu("0.0001") == 1);
  CHECK(parse_memory("1.5Gi") == 1536 * kMebibyte);
  CHECK(parse_memory("129e6") == 129'000'000);
  CHECK(parse_memory("129M") == 129'000'000);
  CHECK(parse_memory("400m") == 1);
  for (const char* bad : {"", "Gi", "1GB", "1 ", "-1", "1.2.3", "1K", "9Ei", "1e", "1e999"})
    CHECK_FALSE(parse_memory(bad));
  CHECK(memory_text(1536 * kMebibyte) == "1536Mi");
  CHECK(memory_text(2'000'000'000) == "2G");
  CHECK(cpu_text(2000) + ' ' + cpu_text(250) == "2 250m");
}

TEST_CASE("an update that names an old resourceVersion is refused", "[kubernetes]") {
  Cluster c({});
  c.run_until(2s).send(creation(workload(Kind::deployment, "web", 2, pod_with("web"))));
  Object read = *c.find(Kind::deployment, "web");
  REQUIRE(read.generation == 1);
  read.replicas = 3;
  c.send({Verb::update, Ref(read)});
  read.replicas = 4;
  c.send({Verb::update, Ref(read)});
  CHECK(c.find(Kind::deployment, "web")->replicas == 3);
  CHECK(c.find(Kind::deployment, "web")->generation == 2);
  CHECK(c.role<ApiServer>("api").conflicts == 1);
}

TEST_CASE("an API server whose cache lags decides writes by what etcd has", "[kubernetes]") {
  Cluster c({.api = R"("lag": "1min")"});
  c.run_until(2s).send(creation(pod("a", pod_with("web"))));
  REQUIRE(c.role<ApiServer>("api").cache.objects.empty());
  Object bound = *c.find(Kind::pod, "a");
  for (const char* node : {"n1", "n2"}) {
    bound.node = node;
    c.send(patch(Verb::bind, bound));
  }
  CHECK(c.find(Kind::pod, "a")->node == "n1");
}

TEST_CASE("a pod on a node is deleted with a grace period, which can only be shortened", "[kubernetes]") {
  Cluster c({});
  PodSpec spec = pod_with("web");
  spec.node_name = "n1";
  c.run_until(2s).send(creation(pod("a", spec)));
  const auto remove = [&](std::optional<Duration> grace) {
    Request request = request_for(Verb::remove, {Kind::pod, "default", "a"});
    request.grace = grace;
    c.send(request);
    return c.find(Kind::pod, "a");
  };
  const Time first = remove({})->deletion;
  CHECK(first / 1s == 32);
  CHECK(remove(60s)->deletion == first);
  CHECK(remove(10s)->deletion == first - 20s);
  CHECK_FALSE(remove(0s));
}

TEST_CASE("a new pod gets its priority and two tolerations of 300 s", "[kubernetes]") {
  Cluster c({});
  PodSpec spec = pod_with("web");
  spec.priority_class = "high";
  c.run_until(2s).send(creation(pod("a", spec)));
  CHECK_FALSE(c.find(Kind::pod, "a"));
  c.send(creation({Kind::priority_class, {}, "high"}, PriorityClassSpec{1000}));
  c.send(creation(pod("a", spec)));
  const PodSpec& admitted = pod_spec(*c.find(Kind::pod, "a"));
  CHECK(admitted.priority == 1000);
  REQUIRE(admitted.placement.tolerations.size() == 2);
  for (const Toleration& toleration : admitted.placement.tolerations) CHECK(toleration.lasts == Duration{300s});
}

TEST_CASE("a watch that is older than the history gets 410 Gone, and its client lists again", "[kubernetes]") {
  const auto lists_after = [](const char* history) {
    Cluster c({.nodes = R"({"name": "cm", "role": "kubernetes.controller_manager",
                 "config": {"leader-elect-lease-duration": "10min", "leader-elect-renew-deadline": "5min"}})",
               .api = fmt::format(R"("history": "{}")", history),
               .faults = R"({"at": "10s", "do": "cut", "from": "cm", "for": "60s"})"});
    c.run_until(12s).send(creation({Kind::priority_class, {}, "high"}, PriorityClassSpec{1000}));
    CHECK(manager_of(c.run_until(3min)).cache.find({Kind::priority_class, {}, "high"}));
    CHECK(c.world.violations().empty());
    return std::pair(manager_of(c).reflector.lists, c.role<ApiServer>("api").watchers.expired);
  };
  CHECK(lists_after("75s") == std::pair<std::int64_t, std::int64_t>(1, 0));
  CHECK(lists_after("20s") == std::pair<std::int64_t, std::int64_t>(2, 1));
}

TEST_CASE("watches end every 5 to 10 minutes, and go on without a list", "[kubernetes]") {
  Cluster c({.nodes = std::string(kControllers)});
  const std::uint64_t first = manager_of(c.run_until(10s)).reflector.id;
  const std::uint64_t watches = manager_of(c.run_until(31min)).reflector.id - first;
  CHECK((watches >= 3 && watches <= 6));
  CHECK(manager_of(c).reflector.lists == 1);
}

TEST_CASE("a webhook without endpoints refuses what it matches, unless its policy is Ignore", "[kubernetes]") {
  const auto stored = [](bool fails_closed, const std::string& space) {
    Cluster c({});
    const Webhook webhook{
        .name = "policy",
        .service = {Kind::service, "policy", "hook"},
        .rules = {{{""}, {"pods"}, {"CREATE"}}},
        .namespace_selector = {{"kubernetes.io/metadata.name", Requirement::Operator::not_in, {"kube-system"}}},
        .fails_closed = fails_closed};
    c.run_until(2s).send(creation({Kind::validating_webhooks, {}, "policy"}, WebhooksSpec{{webhook}}));
    c.send(creation({Kind::pod, space, "a"}, pod_with("web")));
    c.send(creation(workload(Kind::deployment, "web", 1, pod_with("web"))));
    CHECK(c.find(Kind::deployment, "web"));
    return bool{c.find(Kind::pod, "a", space)};
  };
  CHECK_FALSE(stored(true, "default"));
  CHECK(stored(true, "kube-system"));
  CHECK(stored(false, "default"));
}

TEST_CASE("a priority level has its own seats, and its clients take turns", "[kubernetes]") {
  const FlowConfig config{.seats = 49};  // 20 for workloads
  FlowControl flow;
  for (std::uint64_t job = 1; job <= 4; ++job) REQUIRE(flow.arrive(config, User::workload, node_id(1), {job, 10}));
  REQUIRE(flow.arrive(config, User::workload, node_id(2), {5, 10}));
  REQUIRE(flow.arrive(config, User::node, node_id(3), {6}));
  CHECK(flow.next(config, User::workload) == 1u);
  CHECK(flow.next(config, User::workload) == 5u);
  CHECK_FALSE(flow.next(config, User::workload));
  CHECK(flow.next(config, User::node) == 6u);
  flow.release(User::workload, 10);
  CHECK(flow.next(config, User::workload) == 2u);
  CHECK_FALSE(flow.arrive({.priority_and_fairness = false, .seats = 21}, User::node, node_id(3), {7}));
}

TEST_CASE("kubectl scales, and says what it did", "[kubernetes]") {
  Cluster c({});
  c.run_until(2s).send(creation(workload(Kind::deployment, "web", 2, pod_with("web"))));
  c.type({.action = Action::scale, .object = "deploy/web", .replicas = 5});
  c.run_for(1s).type({.action = Action::scale, .object = "deploy/wbe", .replicas = 5});
  CHECK(c.run_for(1s).terminal() ==
        "$ kubectl scale deploy/web --replicas=5\ndeployment/web scaled\n"
        "$ kubectl scale deploy/wbe --replicas=5\nerror: deployments.apps \"wbe\" not found\n");
  CHECK(c.find(Kind::deployment, "web")->replicas == 5);
}

}  // namespace netsplit::kubernetes::api_test
