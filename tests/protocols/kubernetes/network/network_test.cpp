// Requests on their way to pods, and what pods do for them.
#include <catch2/matchers/catch_matchers_string.hpp>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/kubernetes/network/ingress.h"
#include "core/protocols/kubernetes/node/worker_node.h"
#include "core/protocols/queue/broker.h"
#include "core/protocols/queue/deliveries.h"
#include "core/protocols/service/client.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::network_test {

using namespace lab;

/// A client that asks the Service "web" through an ingress, from 15 s on.
struct Shop : Cluster {
  struct Setup {
    std::string images;
    std::string client = R"("most": 20, "gaps": "100ms")";
    std::string node;
    std::string others;
    std::string faults;
    std::string propagation = "100ms";
    int tries = 3;
  };
  explicit Shop(const Setup& s)
      : Cluster({.nodes = fmt::format(R"({}, {{"name": "n1..n2", "role": "kubernetes.node", "config": {{{}}}}},
            {{"name": "in", "role": "kubernetes.ingress", "config": {{"service": "web", "propagation": "{}",
              "proxy-next-upstream-tries": {}}}}},
            {{"name": "c", "role": "service.client", "config": {{"servers": "in", "start": "15s", "timeout": "30s",
              "patience": "30s", {}}}}}{}{})",
                                      kControllers, s.node, s.propagation, s.tries, s.client,
                                      s.others.empty() ? "" : ", ", s.others),
                 .kubectl = "\"images\": [" + s.images + "]",
                 .faults = s.faults}) {
    run_until(2s);
    expose("web");
  }
  void expose(const std::string& name, const std::string& space = "default", ServiceSpec spec = {}) {
    spec.selector = selector_of({{"app", name}});
    send({Verb::create, Ref(Object{.key = {Kind::service, space, name}, .spec = Stanza::of(spec)})});
  }
  /// The pod "db-0" belongs to the Service "db".
  void add(const std::string& name, const std::string& on, const PodSpec& spec, const std::string& space = "default") {
    Object p = pod(name, spec, {{"app", name.substr(0, name.rfind('-'))}});
    p.key.space = space;
    p.node = on;
    send({Verb::create, Ref(p)});
  }
  void add_dns(const PodSpec& spec = pod_with("coredns")) {
    expose("kube-dns", "kube-system");
    add("kube-dns-0", "n2", spec, "kube-system");
  }
  void remove(const std::string& name) { send(request_for(Verb::remove, {Kind::pod, "default", name})); }
  const service::Client& client() const { return role<service::Client>("c"); }
  const Applications& on(std::string_view node) const { return role<WorkerNode>(node).applications; }
  Duration mean_latency() const { return client().latency_sum / as_number(std::max<std::uint64_t>(1, client().ok)); }
};

std::string calling(const std::string& name, const std::string& more = {}) {
  return fmt::format(R"({{"name": "web", "steps": [{{"do": "call", "name": "{}"{}}}]}},
      {{"name": "coredns", "serves_dns": true, "steps": [{{"time": "100us"}}]}})",
                     name, more);
}
constexpr const char* kOutside = R"({"name": "pay", "role": "service"})";

TEST_CASE("a stopped pod loses its share of requests for the propagation time less preStop (C17)", "[kubernetes]") {
  for (const int pre_stop : {0, 1, 3}) {
    Shop c({.client = R"("gaps": "5ms", "stop": "19s")", .propagation = "2s", .tries = 1});
    PodSpec spec = pod_with("web");
    spec.containers[0].pre_stop = 1s * pre_stop;
    for (int i = 0; i < 2; ++i) c.add(fmt::format("web-{}", i), "n1", spec);
    c.run_until(15500ms).send(request_for(Verb::remove, {Kind::pod, "default", "web-0"}));
    const Ingress& ingress = c.run_until(20s).role<Ingress>("in");
    const std::int64_t expected = 200 / 2 * std::max(0, 2 - pre_stop);
    INFO("preStop " << pre_stop << " s loses " << ingress.failed);
    CHECK(std::abs(ingress.failed - expected) <= expected / 5);
    CHECK(ingress.ok == as_number(c.client().ok));
    CHECK(ingress.ok + ingress.failed == as_number(c.client().begun));
  }
}

TEST_CASE("requests in a process that ends fail, and one that drains finishes them", "[kubernetes]") {
  for (const bool drains : {false, true}) {
    Shop c({.images = fmt::format(R"({{"name": "web", "on_term": "{}", "steps": [{{"do": "wait", "time": "3s"}}]}})",
                                  drains ? "drain" : "exit"),
            .client = R"("most": 5, "gaps": "100ms")"});
    c.add("web-0", "n1", pod_with("web"));
    c.run_until(14s);
    CHECK(c.on("n1").listeners.size() == 1);
    CHECK(c.on("n1").processes.empty());
    c.run_until(16s);
    c.remove("web-0");
    c.run_until(20s);
    CHECK(c.client().ok == (drains ? 5 : 0));
    CHECK(c.client().last == (drains ? service::Status::ok : service::Status::failed));
    CHECK(c.on("n1").processes.empty());
  }
}

TEST_CASE("a CPU limit throttles a container, and a node's cores are shared by requests", "[kubernetes]") {
  const auto latency = [](std::int64_t limit, const char* node) {
    Shop c({.images = R"({"name": "web", "steps": [{"time": "200ms"}]})",
            .client = R"("most": 2, "gaps": "1ms")",
            .node = node});
    PodSpec spec = pod_with("web");
    spec.containers[0].limits.cpu = limit;
    c.add("web-0", "n1", spec);
    c.run_until(20s);
    CHECK(c.on("n1").cpu({c.find(Kind::pod, "web-0")->uid, 0}) == 400ms);
    return c.mean_latency() / 1ms;
  };
  CHECK(latency(0, "") == 204);
  CHECK(std::abs(latency(0, R"("cpu": "1")") - 304) <= 2);
  CHECK(latency(200, "") > 1400);  // 20 ms in each 100 ms, for 400 ms of work
  CHECK(latency(200, "") < 2000);

  Shop c({.images = R"({"name": "web", "steps": [{"time": "10s"}]})", .node = R"("cpu": "1")"});
  c.add("web-0", "n1", pod_with("web", {.cpu = 100}));
  c.add("web-1", "n1", pod_with("web", {.cpu = 300}));
  const auto used = [&](const char* name) { return c.on("n1").cpu({c.find(Kind::pod, name)->uid, 0}) / 1ms; };
  c.run_until(18s);
  const std::int64_t small = used("web-0");
  const std::int64_t large = used("web-1");
  c.run_for(4s);
  CHECK(std::abs(used("web-0") - small - 1000) <= 40);
  CHECK(std::abs(used("web-1") - large - 3000) <= 40);
}

TEST_CASE("a pod calls a Service by any of its names", "[kubernetes]") {
  const auto served = [](const std::string& name, const std::string& space, bool headless = false) {
    Shop c({.images = calling(name)});
    c.add("web-0", "n1", pod_with("web"));
    c.expose("db", space, {.headless = headless});
    c.add("db-0", "n2", pod_with("db"), space);
    c.run_until(18s);
    CHECK(c.client().begun == 20);
    CHECK(c.on("n2").ok == as_number(c.client().ok));
    CHECK(c.on("n1").network.calls.empty());
    CHECK(c.on("n1").network.resolver.queries == 0);
    CHECK(!c.on("n2").network.proxy.is_started());
    return c.client().ok == 20;
  };
  CHECK(served("db", "default"));
  CHECK(!served("db", "other"));
  CHECK(served("db.other", "other"));
  CHECK(served("db.other.svc.cluster.local.", "other"));
  CHECK(served("db-0.db", "default", true));
  CHECK(!served("db-0.db", "default"));
}

TEST_CASE("kube-proxy learns late, and a retry or a hedge finds another pod", "[kubernetes]") {
  const auto lost = [](const std::string& policy, const char* db) {
    Shop c({.images = calling("db", policy) + db,
            .client = R"("gaps": "20ms", "stop": "18s")",
            .node = R"("iptables_sync_time": "2s")"});
    c.add("web-0", "n1", pod_with("web"));
    c.expose("db");
    c.add("db-0", "n1", pod_with("db:0"));
    c.add("db-1", "n2", pod_with("db:1"));
    c.run_until(15s);
    if (*db == 0) c.remove("db-0");
    c.run_until(20s);
    return as_number(c.client().begun - c.client().ok);
  };
  CHECK(std::abs(lost("", "") - 50) <= 15);
  CHECK(lost(R"(, "attempts": 20, "backoff": "none")", "") == 0);
  const char* slow = R"(, {"name": "db:0", "steps": [{"do": "wait", "time": "1h"}]})";
  CHECK(std::abs(lost("", slow) - 75) <= 18);
  CHECK(std::abs(lost(R"(, "hedge_after": "10ms")", slow) - 37) <= 15);
}

TEST_CASE("Services that call each other in a circle come to an end", "[kubernetes]") {
  Shop c({.images = calling("web"), .client = R"("most": 1)"});
  c.add("web-0", "n1", pod_with("web"));
  c.run_until(18s);
  CHECK(c.client().last == service::Status::failed);
  CHECK(c.on("n1").failed == 16);
}

TEST_CASE("an external name takes 10 queries, and 2 with a trailing dot or ndots 1 (C10)", "[kubernetes]") {
  const auto queries = [](const std::string& name, std::int64_t ndots, const char* node = "") {
    Shop c({.images = calling(name, R"(, "to": "pay")"), .node = node, .others = kOutside});
    PodSpec spec = pod_with("web");
    spec.ndots = ndots;
    c.add("web-0", "n1", spec);
    c.add_dns();
    c.run_until(18s);
    CHECK(c.client().ok == 20);
    CHECK(c.role<service::Service>("pay").ok == 20);
    CHECK(c.on("n2").cpu({c.find(Kind::pod, "kube-dns-0", "kube-system")->uid, 0}) == c.on("n2").ok * 100us);
    return c.on("n2").ok;
  };
  CHECK(queries("pay.example.com", 5) == 20 * 10);
  CHECK(queries("pay.example.com.", 5) == 20 * 2);
  CHECK(queries("pay.example.com", 1) == 20 * 2);
  CHECK(queries("pay.example.com", 5, R"("dns_node_local": true)") == 10);
}

TEST_CASE("the conntrack race makes a lookup take 5 s, unless its queries go one by one or to the node",
          "[kubernetes]") {
  const auto latency = [](bool single_request, bool node_local) {
    Shop c({.images = calling("pay.example.com.", R"(, "to": "pay", "timeout": "20s")"),
            .node = fmt::format(R"("dns_conntrack_race": 1, "dns_node_local": {})", node_local),
            .others = kOutside});
    PodSpec spec = pod_with("web");
    spec.single_request = single_request;
    c.add("web-0", "n1", spec);
    c.add_dns();
    c.run_until(25s);
    CHECK(c.client().ok == 20);
    return c.mean_latency() / 100ms;
  };
  CHECK(latency(false, false) == 50);
  CHECK(latency(true, false) == 0);
  CHECK(latency(false, true) == 0);
}

TEST_CASE("a timeout ends the search but for the name as it is written, and SERVFAIL doesn't", "[kubernetes]") {
  const auto queries = [](const std::string& name, std::int64_t ndots, bool silent) {
    Shop c({.images = calling(name, R"(, "to": "pay", "timeout": "25s")"),
            .client = R"("most": 2, "gaps": "60s")",
            .node = R"("dns_outlives_api": "1s")",
            .others = kOutside,
            .faults = silent
                          ? R"({"at": "14s", "do": "crash", "node": "api"}, {"at": "14s", "do": "crash", "node": "n2"})"
                          : R"({"at": "14s", "do": "crash", "node": "api"})"});
    PodSpec spec = pod_with("web");
    spec.ndots = ndots;
    c.add("web-0", "n1", spec);
    c.add_dns();
    const Resolver before = c.run_until(70s).role<WorkerNode>("n1").applications.network.resolver;
    const Resolver& after = c.run_until(100s).role<WorkerNode>("n1").applications.network.resolver;
    CHECK(after.failures == before.failures + 1);
    return after.queries - before.queries;
  };
  // Each name gets two attempts of two queries.
  CHECK(queries("pay.example.com", 5, true) == 2 * 4);
  CHECK(queries("pay.example.com", 1, true) == 2 * 4);
  CHECK(queries("pay.example.com.", 5, true) == 4);
  CHECK(queries("pay.example.com", 5, false) == 5 * 4);
}

TEST_CASE("after the conntrack race a lookup goes on one query at a time, and has lost no attempt", "[kubernetes]") {
  Shop c({.images = calling("pay.example.com", R"(, "to": "pay", "timeout": "20s")"),
          .node = R"("dns_conntrack_race": 1, "dns_attempts": 1)",
          .others = kOutside});
  c.add("web-0", "n1", pod_with("web"));
  c.add_dns();
  c.run_until(25s);
  CHECK(c.client().ok == 20);
  CHECK(c.mean_latency() / 100ms == 50);
}

TEST_CASE("queries can get the name server killed for its memory", "[kubernetes]") {
  Shop c({.images = R"({"name": "web", "steps": [{"do": "call", "name": "pay.example.com", "to": "pay"}]},
              {"name": "coredns", "serves_dns": true, "memory_ki_per_request": 4096, "steps": [{"do": "wait", "time": "1s"}]})",
          .others = kOutside});
  c.add("web-0", "n1", pod_with("web"));
  PodSpec dns = pod_with("coredns");
  dns.containers[0].limits.memory = 60 * kMebibyte;
  c.add_dns(dns);
  c.run_until(17s);
  const ContainerStatus status = pod_status(*c.find(Kind::pod, "kube-dns-0", "kube-system")).containers.at(0);
  CHECK((status.reason == "OOMKilled" || status.last_reason == "OOMKilled"));
  c.run_until(60s);
  CHECK(c.client().ok == 0);
  CHECK(c.on("n1").network.resolver.timeouts > 0);
  CHECK(c.on("n1").network.resolver.lookups.empty());
}

TEST_CASE("requests go on without the API, until the name server gives up", "[kubernetes]") {
  for (const bool gives_up : {false, true}) {
    Shop c({.images = calling("db"),
            .client = R"("gaps": "1s")",
            .node = gives_up ? R"("dns_outlives_api": "40s")" : "",
            .faults = R"({"at": "20s", "do": "crash", "node": "api", "for": "80s"})"});
    c.add("web-0", "n1", pod_with("web"));
    c.expose("db");
    c.add("db-0", "n2", pod_with("db"));
    c.add_dns();
    c.run_until(70s);
    CHECK(c.client().unknown == 0);
    c.run_until(99s);
    CHECK((c.client().last == service::Status::failed) == gives_up);
    c.run_until(180s);
    CHECK(c.client().last == service::Status::ok);
  }
}

TEST_CASE("an agent lists all pods and nodes for as long as it runs", "[kubernetes]") {
  Shop c({.images = R"({"name": "agent", "lists_every": "1s"})"});
  c.add("agent-0", "n1", pod_with("agent"));
  const auto lists_in_5s = [&] {
    const std::uint64_t before = c.on("n1").last_list;
    c.run_for(5s);
    return c.on("n1").last_list - before;
  };
  c.run_until(10s);
  CHECK(lists_in_5s() == 5);
  c.remove("agent-0");
  CHECK(lists_in_5s() == 0);
}

TEST_CASE("containers of one node have their own sessions at a store, and their own message ids", "[kubernetes]") {
  Shop c({.images = R"({"name": "web", "on_term": "exit", "steps": [{"do": "write", "to": "p", "attempts": 3},
              {"do": "read", "to": "p", "attempts": 3}, {"do": "publish", "to": "q"}]})",
          .client = R"("rate": 200, "keys": 20, "stop": "17s", "attempts": 20, "backoff": "none")",
          .others = R"({"name": "s1..s2", "role": "primary.server", "config": {"replication": "synchronous"}},
              {"name": "p", "role": "primary.proxy", "config": {"backends": "s1..s2"}},
              {"name": "q", "role": "queue.broker"})"});
  checkers::StoreWatch store;
  c.world.record_to(&store);
  for (int i = 0; i < 3; ++i) c.add(fmt::format("web-{}", i), "n1", pod_with("web"));
  c.run_until(16s);
  World copy = c.world;
  c.run_until(16500ms);
  copy.run_until(16500ms);
  CHECK(copy.hash() == c.world.hash());
  c.remove("web-0");
  c.run_until(20s);
  CHECK(c.client().begun > 300);
  CHECK(c.client().ok == c.client().begun);
  for (const auto& [number, process] : c.on("n1").processes)
    for (const service::Caller& caller : process.service.flow.callers) CHECK(caller.attempts == caller.ok);
  CHECK(c.role<queue::Broker>("q").kept >= c.client().ok);
  while (store.advance(1'000'000, true)) {}
  CHECK(store.operations() >= 2 * c.client().ok);
  CHECK(store.answer() == checkers::Answer::holds);
  CHECK(c.world.violations().empty());
}

TEST_CASE("a queue that loses what a pod has published is found out", "[kubernetes]") {
  Shop c({.images = R"({"name": "web", "steps": [{"do": "publish", "to": "q"}]})",
          .others = R"({"name": "q", "role": "queue.broker", "disk": {"sync": "1s"},
              "config": {"mutation": "told_before_sync"}})",
          .faults = R"({"at": "16s", "do": "crash", "node": "q", "for": "1s"})"});
  c.add("web-0", "n1", pod_with("web"));
  c.run_until(20s);
  REQUIRE(!c.world.violations().empty());
  CHECK(c.world.violations()[0].claim == &queue::kNoMessageLost);
}

TEST_CASE("a pod finds its servers at a resolver outside the cluster", "[kubernetes]") {
  Shop c({.images = calling("shop", R"(, "resolver": "names")"), .others = R"({"name": "pay", "role": "service"},
              {"name": "names", "role": "dns.server", "config": {"records": [{"name": "shop", "nodes": ["pay"]}]}})"});
  for (int i = 0; i < 2; ++i) c.add(fmt::format("web-{}", i), "n1", pod_with("web"));
  c.run_until(18s);
  CHECK(c.client().ok == 20);
}

/// The requests that each pod of the Service "api" has had. They all run on n2.
std::vector<std::uint64_t> requests_of_api_pods(const Shop& c) {
  std::vector<std::uint64_t> counts;
  for (const auto& [number, process] : c.on("n2").processes) counts.push_back(process.service.came);
  return counts;
}

TEST_CASE("lasting connections to a Service give new pods no requests until they are replaced", "[kubernetes]") {
  const auto pods_in_use = [](const std::string& options) {
    Shop c({.images = calling("api", options), .client = R"("gaps": "100ms")"});
    c.expose("api");
    c.add("web-0", "n1", pod_with("web"));
    c.add("api-0", "n2", pod_with("api"));
    c.run_until(16s);
    PodSpec api = pod_with("api");
    api.containers[0].readiness = Probe{.period = 1s};
    for (int i = 1; i < 3; ++i) c.add(fmt::format("api-{}", i), "n2", api);
    c.run_until(25050ms);
    CHECK(c.client().ok == c.client().begun);
    return requests_of_api_pods(c).size();
  };
  CHECK(pods_in_use("") == 3);
  CHECK(pods_in_use(R"(, "connections": "lasting", "connection_count": 4)") == 1);
  CHECK(pods_in_use(R"(, "connections": "lasting", "connection_count": 4, "connection_lifetime": "1s")") == 3);
}

TEST_CASE("a lasting connection moves on when its pod ends, or when its node is dead", "[kubernetes]") {
  for (const bool crashes : {false, true}) {
    Shop c({.images = calling("api", R"(, "connections": "lasting")"),
            .client = R"("gaps": "500ms")",
            .faults = crashes ? R"({"at": "22s", "do": "crash", "node": "n2"})" : ""});
    c.expose("api");
    c.add("web-0", "n1", pod_with("web"));
    c.add("api-0", "n2", pod_with("api"));
    c.run_until(16s);
    c.add("api-1", "n1", pod_with("api"));
    c.run_until(22s);
    if (!crashes) c.remove("api-0");
    c.run_until(crashes ? 85'100ms : 25'100ms);
    const std::uint64_t before = c.client().ok;
    CHECK((before == c.client().begun) == !crashes);
    c.run_for(5s);
    CHECK(c.client().ok == before + 10);
  }
}

TEST_CASE("a request keeps its path through the ingress and a Service, and a probe takes only its own route",
          "[kubernetes]") {
  Shop c({.images = R"({"name": "web", "deep_probes": [{"path": "/ready"}], "routes": [
              {"path": "/ready", "steps": [{"time": "1ms"}]}, {"path": "/", "steps": [{"do": "call", "name": "api"}]}]},
            {"name": "api", "routes": [{"path": "/buy", "steps": [{"time": "1ms"}]}]})",
          .client = R"("most": 20, "gaps": "100ms", "mix": [{"path": "/buy"}])"});
  c.expose("api");
  PodSpec web = pod_with("web");
  web.containers[0].readiness = Probe{.path = "/ready", .period = 1s};
  web.containers[0].liveness = Probe{.path = "/live", .period = 1s};
  c.add("web-0", "n1", web);
  c.add("api-0", "n2", pod_with("api"));
  c.run_until(20s);
  CHECK(c.client().ok == 20);
  CHECK(c.on("n1").processes.begin()->second.service.route_counts.at(0).ok >= 10);
  CHECK(c.on("n2").processes.begin()->second.service.route_counts.at(0).ok == 20);
  CHECK(requests_of_api_pods(c) == std::vector<std::uint64_t>{20});
}

TEST_CASE("a late step of an image with many routes gets the answer of its resolver", "[kubernetes]") {
  std::string routes;
  for (int i = 0; i < 40; ++i) routes += fmt::format(R"({{"path": "/r{}", "steps": [{{"time": "1ms"}}]}}, )", i);
  Shop c({.images = R"({"name": "web", "routes": [)" + routes +
                    R"({"path": "/buy", "steps": [{"do": "call", "name": "shop", "resolver": "names"}]}]})",
          .client = R"("most": 20, "gaps": "100ms", "mix": [{"path": "/buy"}])",
          .others = R"({"name": "pay", "role": "service"},
              {"name": "names", "role": "dns.server", "config": {"records": [{"name": "shop", "nodes": ["pay"]}]}})"});
  c.add("web-0", "n1", pod_with("web"));
  c.run_until(18s);
  CHECK(c.client().ok == 20);
}

TEST_CASE("steps that cannot work in a pod are refused", "[kubernetes]") {
  const auto refused = [](const std::string& image, const std::string& where) {
    const auto loaded = load_scenario(
        R"({"version": 1, "until": "1s", "nodes": [{"name": "etcd", "role": "kubernetes.etcd"},
          {"name": "api", "role": "kubernetes.api_server"},
          {"name": "k", "role": "kubernetes.kubectl", "config": {"images": [{"name": "a"}, {"name": "b", )" +
            image + "}]}}]}",
        "test");
    const auto* error = std::get_if<InputError>(&loaded);
    REQUIRE(error);
    CHECK_THAT(error->line(), Catch::Matchers::ContainsSubstring("images/1/" + where));
  };
  refused(R"("steps": [{"do": "call"}])", "steps/0/name");
  refused(R"("steps": [{"do": "call", "name": "db:5432"}])", "steps/0/name");
  refused(R"("steps": [{"do": "read", "name": "db"}])", "steps/0/name");
  refused(R"("steps": [{"do": "call", "name": "db", "fan_out": "all"}])", "steps/0/fan_out");
  refused(R"("steps": [{"do": "call", "name": "db"}, {"do": "write", "to": "api"}])", "steps/1/to");
  refused(R"("serves_dns": true, "steps": [{"do": "call", "name": "db"}])", "steps/0/name");
  refused(R"("deep_probes": [{"path": "/ready"}], "routes": [{"path": "/", "steps": [{"time": "1ms"}]}])",
          "deep_probes/0/path");
  refused(R"("queue": 5)", "concurrency");
  refused(R"("lists_every": "1us")", "lists_every");
}

}  // namespace netsplit::kubernetes::network_test
