// What many pods at once cost, in a running cluster.
#include <algorithm>
#include <map>

#include "core/protocols/kubernetes/api_server/api_server.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::load_test {

using namespace lab;

void expose_web(Cluster& c) {
  const ServiceSpec spec{.selector = selector_of({{"app", "web"}})};
  c.send({Verb::create, Ref(Object{.key = {Kind::service, "default", "web"}, .spec = Stanza::of(spec)})});
}

void add_pods(Cluster& c, int count) {
  PodSpec spec = pod_with("web");
  for (int i = 0; i < count; ++i) {
    spec.node_name = fmt::format("n{}", 1 + i / 100);
    c.send({Verb::create, Ref(pod(fmt::format("p{}", i), spec, {{"app", "web"}}))});
  }
}

TEST_CASE("in a cluster, five times the load takes an autoscaler six steps (C4)", "[kubernetes]") {
  // 15 pods at 75% of 100m serve 11.25 requests a second. 56.25 come.
  Cluster c({.nodes = usual_nodes(3) + R"(, {"name": "in", "role": "kubernetes.ingress", "config": {"service": "web"}},
      {"name": "c", "role": "service.client",
       "config": {"servers": "in", "start": "15s", "gaps": "17778us", "timeout": "10s"}})",
             .kubectl = R"("images": [{"name": "web", "concurrency": 1, "queue": 4, "steps": [{"time": "100ms"}]}])"});
  PodSpec spec = pod_with("web", {100, 0});
  spec.containers[0].limits = {100, 0};
  c.run_until(5s).send({Verb::create, Ref(workload(Kind::deployment, "web", 15, spec))});
  expose_web(c);
  const AutoscalerSpec scaler{{Kind::deployment, "default", "web"}, 15, 200, {{.utilization = 75}}};
  c.run_until(15s).send(
      {Verb::create, Ref(Object{.key = {Kind::autoscaler, "default", "web"}, .spec = Stanza::of(scaler)})});
  std::vector<std::int64_t> sizes{15};
  while (c.world.now() < 270s)
    if (const std::int64_t now = c.run_for(5s).find(Kind::deployment, "web")->replicas; now != sizes.back())
      sizes.push_back(now);
  CAPTURE(sizes);
  REQUIRE(sizes.size() == 1 + 6);
  // Pods at their limit hide how much is missing, so each step adds a third. Later, some pods are idle by chance.
  CHECK(std::vector(sizes.begin(), sizes.begin() + 5) == std::vector<std::int64_t>{15, 20, 27, 36, 48});
  // Only the last step comes within the tolerance of 75 pods.
  CHECK(sizes[5] < 68);
  CHECK(sizes[6] >= 68);
  CHECK(sizes[6] <= 82);
}

/// The bytes of watch events that have reached each node.
struct WatchedBytes : RecordSink {
  std::map<RecordId, std::uint32_t> sent;
  std::map<NodeId, std::int64_t> received;

  void record(RecordId id, const Record& r) override {
    if (r.kind == RecordKind::sent && r.label->name == WatchEvents::kName) sent[id] = r.value;
    if (r.kind == RecordKind::delivered && sent.contains(r.cause)) received[r.node] += sent[r.cause];
  }
  void invoked(OpId, RecordId, NodeId, Time, const Value&) override {}
  void completed(OpId, RecordId, Time, Outcome, const Value&) override {}
};

TEST_CASE("each watcher receives the whole object in which one endpoint has changed (C8)", "[kubernetes]") {
  for (const int most : {5000, 100}) {
    Cluster c(
        {.nodes = fmt::format(
             R"({{"name": "cm", "role": "kubernetes.controller_manager", "config": {{"max-endpoints-per-slice": {}}}}},
        {{"name": "n1..n5", "role": "kubernetes.node"}},
        {{"name": "w1..w3", "role": "kubernetes.ingress", "config": {{"service": "web"}}}})",
             most)});
    add_pods(c.run_until(5s), 500);
    expose_web(c.run_until(25s));
    REQUIRE(c.run_until(30s).all(Kind::endpoint_slice).size() == (most == 100 ? 5u : 1u));
    WatchedBytes bytes;
    c.world.record_to(&bytes);
    Object leaving = *c.find(Kind::pod, "p123");
    leaving.labels = {};
    c.send({Verb::update, Ref(leaving)});
    c.run_for(2s);
    std::int64_t all = 0;
    for (const char* watcher : {"w1", "w2", "w3"}) all += bytes.received[c.world.find(watcher)];
    // The published figures are for 1,000 times the watchers and ten times the pods. A slice doesn't grow with those.
    const std::int64_t scaled = all * 1000 * (most == 100 ? 1 : 10);
    const std::int64_t published = most == 100 ? 90'000'000 : 4'500'000'000;
    CAPTURE(scaled);
    CHECK(std::abs(scaled - published) <= published / 100);
  }
}

TEST_CASE("writes wait for the API server's CPU, and so does a ping", "[kubernetes]") {
  Cluster c({.api = R"("work_per_write": "500ms")"});
  c.run_until(5s);
  for (int i = 0; i < 4; ++i) c.send(request_for(Verb::remove, {Kind::pod, "default", fmt::format("p{}", i)}));
  c.world.apply(command::Tell{c.world.find("api"), Value::of(Ping{})});
  CHECK(c.run_for(1s).role<ApiServer>("api").queued_watches.size() == 1);
  const ApiServer& api = c.run_for(1s).role<ApiServer>("api");
  CHECK(api.queued_watches.empty());
  CHECK(api.pod_deletions.count() == 4);
  CHECK(Duration{api.pod_deletions.min()} / 100ms == 5);
  CHECK(Duration{api.pod_deletions.max()} / 100ms == 19);
}

TEST_CASE("a kubelet's final DELETE waits for its garbage collection, and then for its jitter", "[kubernetes]") {
  using Left = std::vector<std::size_t>;
  const auto left = [](const std::string& config) {
    Cluster c({.nodes = R"({"name": "n1", "role": "kubernetes.node", "config": {)" + config + "}}"});
    add_pods(c.run_until(5s), 20);
    c.run_until(20s);
    for (const Ref& one : c.all(Kind::pod)) c.send(request_for(Verb::remove, one->key));
    Left pods;
    for (const Time at : {29s, 59s, 70s, 81s}) pods.push_back(c.run_until(at).all(Kind::pod).size());
    return pods;
  };
  CHECK(left("") == Left{0, 0, 0, 0});
  CHECK(left(R"("container_gc_period": "60s")") == Left{20, 20, 0, 0});
  const Left spread = left(R"("container_gc_period": "60s", "delete_jitter": "20s")");
  CHECK(spread == Left{20, 20, std::clamp<std::size_t>(spread[2], 4, 16), 0});
}

}  // namespace netsplit::kubernetes::load_test
