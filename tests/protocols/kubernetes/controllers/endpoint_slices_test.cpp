#include "core/protocols/kubernetes/controllers/endpoint_slices.h"

#include <algorithm>

#include "core/protocols/kubernetes/client/work_queue.h"
#include "core/protocols/kubernetes/network/kube_proxy.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::endpoint_slices_test {

using namespace lab;

/// The controller over a cache that its writes reach at once, and the rules of a proxy on n1.
struct Bench {
  ControllerConfig config;
  Cache cache{.indexed = true};
  EndpointSliceController controller;
  KubeProxy proxy{.node = "n1"};
  WorkQueue queue;
  Events events;
  PodMetrics metrics;
  Outbox out;
  const Key service{Kind::service, "default", "web"};

  explicit Bench(std::int64_t most) {
    config.max_endpoints_per_slice = most;
    for (const std::size_t i : {1u, 2u})
      put({.key = {Kind::node, {}, fmt::format("n{}", i)}, .status = Stanza::of(NodeStatus{.address = node_id(i)})});
    set_service({});
  }
  Context context() { return {config, cache, metrics, out, events, queue, controller.kName}; }
  Change change(const Key& key, const Ref& object) {
    const Change done{cache.put(key, object), object, cache.revision};
    Context c = context();
    controller.notice(done, c);
    if (key.kind == Kind::service || key.kind == Kind::endpoint_slice) proxy.program({done});
    return done;
  }
  Change put(Object object) {
    object.revision = ++cache.revision;
    object.uid = cache.find(object.key) ? cache.find(object.key)->uid : object.revision;
    return change(object.key, Ref(object));
  }
  void set_service(ServiceSpec spec, const std::string& app = "web") {
    spec.selector = selector_of({{"app", app}});
    put({.key = service, .spec = Stanza::of(spec)});
  }
  void set_pod(int i, bool ready = true, bool terminating = false, const std::string& app = "web") {
    Object p = pod(fmt::format("p{:04}", i), {}, {{"app", app}});
    p.node = i % 2 ? "n1" : "n2";
    p.deletion = terminating ? Time{30s} : kForever;
    p.status = Stanza::of(PodStatus{.phase = PodStatus::Phase::running, .ready = ready});
    put(p);
  }
  void remove_pod(int i) { change({Kind::pod, "default", fmt::format("p{:04}", i)}, {}); }
  std::vector<Write> plan() {
    Context c = context();
    controller.sync(service, c);
    return c.plan.stages.empty() ? std::vector<Write>{} : c.plan.stages[0];
  }
  WatchEvents sync() {
    WatchEvents told;
    for (const Write& w : plan())
      told.changes.push_back(w.request.verb == Verb::remove ? change(w.request.object->key, {})
                                                            : put(*w.request.object));
    REQUIRE(plan().empty());
    REQUIRE(controller.services.begin()->second.dirty.empty());
    return told;
  }
  std::vector<std::size_t> sizes() const {
    std::vector<std::size_t> all;
    for (const auto& [key, slice] : cache.all(Kind::endpoint_slice))
      all.push_back(slice->spec.as<SliceSpec>().endpoints.size());
    std::sort(all.begin(), all.end());
    return all;
  }
  const Object& slice() const { return *cache.all(Kind::endpoint_slice).begin()->second; }
};
using Sizes = std::vector<std::size_t>;

TEST_CASE("endpoints go where the fewest slices are written", "[kubernetes]") {
  Bench b(10);
  b.sync();
  CHECK(b.sizes() == Sizes{0});
  CHECK(b.slice().owner == b.cache.find(b.service)->as_owner());
  for (int i = 0; i < 20; ++i) b.set_pod(i);
  CHECK(b.sync().changes.size() == 2);
  for (int i = 5; i < 15; ++i) b.remove_pod(i);
  b.sync();
  CHECK(b.sizes() == Sizes{5, 5});
  // One new slice, and not two that are filled up.
  for (int i = 20; i < 28; ++i) b.set_pod(i);
  CHECK(b.sync().changes.size() == 1);
  CHECK(b.sizes() == Sizes{5, 5, 8});
  b.set_pod(30);
  b.sync();
  CHECK(b.sizes() == Sizes{5, 5, 9});
  b.remove_pod(0);
  b.set_pod(31);
  CHECK(b.sync().changes.size() == 1);
  CHECK(b.sizes() == Sizes{5, 5, 9});
  b.set_service({}, "other");
  b.sync();
  CHECK(b.sizes() == Sizes{0});
}

TEST_CASE("slices come right after a write that failed, or was done twice", "[kubernetes]") {
  Bench b(10);
  b.set_pod(1);
  b.set_pod(2, true, false, "other");
  REQUIRE(b.plan().size() == 1);
  b.sync();
  Object twin = b.slice();
  twin.key.name = "web-twin";
  b.put(twin);
  b.sync();
  CHECK(b.sizes() == Sizes{1});
  b.set_pod(2);
  b.sync();
  CHECK(b.sizes() == Sizes{2});
  b.change(Key(b.slice().key), {});
  b.sync();
  CHECK(b.sizes() == Sizes{2});
  b.change({Kind::node, {}, "n1"}, {});
  b.sync();
  CHECK(b.sizes() == Sizes{1});
  b.change(b.service, {});
  CHECK(b.controller.services.empty());
  CHECK(b.controller.by_label.empty());
}

TEST_CASE("a proxy takes ready endpoints, and else those that terminate but serve", "[kubernetes]") {
  Bench b(2);
  const auto choices = [&] {
    b.sync();
    return b.proxy.choices(b.service);
  };
  for (const int i : {1, 3, 5}) b.set_pod(i, true, true);
  b.set_pod(7, false, true);
  b.set_pod(9, false);
  CHECK(choices() == 3);
  b.set_pod(2);
  CHECK(choices() == 1);
  b.set_service({.internal_local = true});
  CHECK(choices() == 3);
  for (const int i : {1, 3, 5}) b.remove_pod(i);
  CHECK(choices() == 0);
  CHECK(b.proxy.knows({b.service}));
  CHECK(!b.proxy.knows({b.service, "p0002"}));
  b.set_service({.headless = true});
  CHECK(choices() == 1);
  CHECK(b.proxy.knows({b.service, "p0002"}));
  CHECK(!b.proxy.knows({b.service, "p0009"}));
  b.set_service({.headless = true, .publish_not_ready = true});
  CHECK(choices() == 3);
}

TEST_CASE("one pod of 5,000 costs 3,000 nodes 4.5 GB in one object, and 90 MB in slices (C8)", "[kubernetes]") {
  for (const std::int64_t most : {5000, 100}) {
    Bench b(most);
    for (int i = 0; i < 5000; ++i) b.set_pod(i);
    b.sync();
    CHECK(as_number(b.sizes().size()) == 5000 / most);
    b.set_pod(1234, false);
    const std::int64_t bytes = std::int64_t{3000} * b.sync().wire_bytes();
    const std::int64_t published = most == 100 ? 90'000'000 : 4'500'000'000;
    CHECK(bytes >= published);
    CHECK(bytes <= published + published / 100);
  }
}

}  // namespace netsplit::kubernetes::endpoint_slices_test
