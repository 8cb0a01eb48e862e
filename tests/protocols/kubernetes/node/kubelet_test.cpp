#include "core/protocols/kubernetes/api_server/api_server.h"
#include "core/protocols/kubernetes/node/worker_node.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "core/timeline/description.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::kubelet_test {

using namespace lab;
using Phase = PodStatus::Phase;
using Seconds = std::vector<std::int64_t>;

/// One node without controllers or scheduler, at 5 s. Pods are made on it.
struct OneNode : Cluster {
  explicit OneNode(const std::string& images = {}, const std::string& config = {}, const std::string& faults = {},
                   const std::string& more = {})
      : Cluster({.nodes = R"({"name": "n1", "role": "kubernetes.node", "config": {)" + config + "}}" + more,
                 .kubectl = R"("images": [)" + images + "]",
                 .faults = faults}) {
    run_until(5s);
  }
  const WorkerNode& node() const { return role<WorkerNode>("n1"); }
  void add(const std::string& name, PodSpec spec) {
    spec.node_name = "n1";
    send({Verb::create, Ref(pod(name, spec))});
  }
  void remove(const std::string& name, std::optional<Duration> grace = {}) {
    Request request = request_for(Verb::remove, {Kind::pod, "default", name});
    request.grace = grace;
    send(request);
  }
  PodStatus status(const std::string& name = "p") const { return pod_status(*find(Kind::pod, name)); }
  PodStatus status_at(Time at, const std::string& name = "p") {
    run_until(at);
    return status(name);
  }
  std::size_t running_at(Time at) {
    run_until(at);
    return node().running_pods().size();
  }
  NodeStatus node_at(Time at) { return node_status(*run_until(at).find(Kind::node, "n1")); }
  Ref lease() const { return find(Kind::lease, "n1", std::string(kNodeLeaseSpace)); }
  /// When events with this reason came, in whole seconds.
  Seconds when(std::string_view reason) const {
    Seconds seconds;
    for (const Event& event : node().events.latest)
      if (event.reason == reason) seconds.push_back(event.at / 1s);
    return seconds;
  }
  void restart_kubelet(Duration lasts) {
    world.apply(command::Tell{world.find("n1"), Value::of(RestartKubelet{lasts})});
  }
  void reboot() {
    world.apply(command::Crash{world.find("n1")});
    run_for(1s).world.apply(command::Restart{world.find("n1")});
  }
};

PodSpec with(const std::string& image, void (*change)(PodSpec&)) {
  PodSpec spec = pod_with(image);
  change(spec);
  return spec;
}

TEST_CASE("a kubelet registers its node, and renews its lease", "[kubernetes]") {
  OneNode c(
      "",
      R"("cpu": "1500m", "memory": "2Gi", "pods": 7, "labels": "disk=ssd, a.io/b=", "taints": "gpu=yes:NoSchedule")");
  const Ref node = c.find(Kind::node, "n1");
  CHECK(node_status(*node).allocatable == Resources{1500, 2048 * kMebibyte});
  CHECK(node_status(*node).most_pods == 7);
  CHECK(node_status(*node).address == c.world.find("n1"));
  CHECK(node_status(*node).ready == NodeStatus::Ready::yes);
  CHECK(node->labels->at("disk") == "ssd");
  CHECK(node->labels->at("a.io/b").empty());
  CHECK(node_spec(*node).taints.at(0) == Taint{"gpu", "yes"});
  CHECK(c.lease()->owner == node->as_owner());
  CHECK(c.lease()->spec.as<LeaseSpec>().duration == 40s);
  c.run_until(100s);
  CHECK(c.lease()->generation == 10);
}

TEST_CASE("a node's wrong options are refused where they stand", "[kubernetes]") {
  for (const auto& [option, text] : {std::pair{"cpu", "four"},
                                     {"memory", "8m"},
                                     {"memory", "50Mi"},
                                     {"labels", "a"},
                                     {"labels", "a b=c"},
                                     {"taints", "a=b"},
                                     {"evictionHard", "memory.available<101%"}}) {
    const auto loaded = load_scenario(
        fmt::format(R"({{"version": 1, "nodes": [{{"name": "e", "role": "kubernetes.etcd"}}, {{"name": "a", "role":
        "kubernetes.api_server"}}, {{"name": "n", "role": "kubernetes.node", "config": {{"{}": "{}"}}}}]}})",
                    option, text),
        "test");
    REQUIRE(std::holds_alternative<InputError>(loaded));
    const std::string line = std::get<InputError>(loaded).line();
    INFO(line);
    CHECK(line.find(option) != std::string::npos);
    CHECK(line.find(text) != std::string::npos);
  }
}

TEST_CASE("the statuses of 5,000 nodes take 30 MB a minute, or 150 MB if sent each minute (C9)", "[kubernetes]") {
  for (const auto& [config, megabytes] : {std::pair{"", 30}, {R"("nodeStatusReportFrequency": "60s")", 150}}) {
    OneNode c("", config);
    std::int64_t bytes = 0;
    for (Ref last = c.find(Kind::node, "n1"); c.world.now() < 30min + 5s;) {
      const Ref now = c.run_for(10s).find(Kind::node, "n1");
      if (std::exchange(last, now)->revision != now->revision) bytes += bytes_of(*now);
    }
    CHECK(bytes * 5000 / 30 == megabytes * 1'000'000);
  }
}

TEST_CASE("a kubelet corrects what others say of its node and its pods within 10 s", "[kubernetes]") {
  OneNode c;
  c.add("p", pod_with("web"));
  NodeStatus unknown = c.node_at(21s);
  unknown.ready = NodeStatus::Ready::unknown;
  c.send({Verb::update_status, Ref(Object{.key = {Kind::node, "", "n1"}, .status = Stanza::of(unknown)})});
  PodStatus unready = c.status();
  REQUIRE(std::exchange(unready.ready, false));
  c.send({Verb::update_status, Ref(Object{.key = {Kind::pod, "default", "p"}, .status = Stanza::of(unready)})});
  CHECK(c.node_at(29s).ready == NodeStatus::Ready::unknown);
  CHECK(!c.status().ready);
  CHECK(c.node_at(31s).ready == NodeStatus::Ready::yes);
  CHECK(c.node_at(31s).ready_changed == 30s);
  CHECK(c.status().ready);
}

TEST_CASE("a deleted node comes back only when its kubelet restarts", "[kubernetes]") {
  OneNode c;
  c.send(request_for(Verb::remove, {Kind::node, "", "n1"}));
  CHECK(!c.run_until(11min).find(Kind::node, "n1"));
  c.restart_kubelet(1s);
  REQUIRE(c.run_for(3s).find(Kind::node, "n1"));
  CHECK(c.lease()->owner.uid == c.find(Kind::node, "n1")->uid);
}

TEST_CASE("a kubelet rejects pods that don't fit", "[kubernetes]") {
  OneNode c("", R"("cpu": "1", "memory": "1Gi", "pods": 2)");
  c.add("first", pod_with("web", {600, 600 * kMebibyte}));
  c.add("cpu", pod_with("web", {500, 0}));
  c.add("memory", pod_with("web", {0, 500 * kMebibyte}));
  c.add("label", with("web", [](PodSpec& s) { s.placement.node_selector = selector_of({{"disk", "ssd"}}); }));
  c.add("second", pod_with("web", {400, 0}));
  c.add("third", pod_with("web"));
  CHECK(c.running_at(10s) == 2);
  CHECK(c.status("cpu").phase == Phase::failed);
  CHECK(c.status("cpu").reason == "OutOfcpu");
  CHECK(c.status("cpu").message ==
        "Pod was rejected: Node didn't have enough resource: cpu, requested: 500, used: 600, capacity: 1000");
  CHECK(c.status("memory").reason == "OutOfmemory");
  CHECK(c.status("label").reason == "NodeAffinity");
  CHECK(c.status("third").reason == "OutOfpods");
}

TEST_CASE("images are pulled one at a time, and once", "[kubernetes]") {
  for (const bool serial : {true, false}) {
    OneNode c("", fmt::format(R"("serializeImagePulls": {})", serial));
    c.add("p", pod_with("web"));
    c.add("q", pod_with("db"));
    c.add("r", pod_with("web"));
    CHECK(c.status().containers.at(0).reason == "ContainerCreating");
    CHECK(c.node_at(21s).images.size() == 2);
    c.add("s", pod_with("db"));
    CHECK(c.when("Started") == Seconds{7, 7, serial ? 9 : 7, 21});
  }
}

TEST_CASE("an image that doesn't exist is tried ever more seldom", "[kubernetes]") {
  OneNode c(R"({"name": "wbe", "exists": false, "pull": "0s"})");
  c.add("p", pod_with("wbe"));
  CHECK(c.status().containers.at(0).reason == "ErrImagePull");
  CHECK(c.status_at(10s).containers.at(0).reason == "ImagePullBackOff");
  CHECK(c.status_at(1000s).phase == Phase::pending);
  CHECK(c.when("Failed") == Seconds{5, 15, 35, 75, 155, 315, 615, 915});
  c.remove("p");
  CHECK(!c.run_for(1s).find(Kind::pod, "p"));
  CHECK(c.node().pods.empty());
}

TEST_CASE("init containers run in order, and a sidecar ends after the job", "[kubernetes]") {
  OneNode c(R"({"name": "*", "pull": "0s"})");
  c.add("p", with("job", [](PodSpec& s) {
          s.restart = PodSpec::Restart::never;
          s.init_containers = {{.name = "proxy", .image = "proxy", .sidecar = true, .startup = Probe{.period = 3s}},
                               {.name = "migrate", .image = "migrate"}};
        }));
  CHECK(c.status_at(9s).phase == Phase::pending);
  CHECK(describe_node(c.world, c.world.find("n1")).role.find("its pods")->children.at(0).cells.at(1) == "Init:1/2");
  CHECK(c.status_at(11s).ready);
  CHECK(c.status_at(13s).phase == Phase::succeeded);
  CHECK(c.when("Started") == Seconds{5, 8, 10});
  CHECK(c.when("Killing") == Seconds{12});
  CHECK(c.running_at(13s) == 0);
}

TEST_CASE("the restart policy decides what follows a container's end", "[kubernetes]") {
  using Restart = PodSpec::Restart;
  OneNode c(R"({"name": "good", "runs_for": "1s"}, {"name": "bad", "runs_for": "1s", "fails": 1})");
  const auto check = [&](Restart policy, const char* image, const char* init, Phase phase, std::int64_t restarts) {
    PodSpec spec = pod_with(image);
    spec.restart = policy;
    if (init) spec.init_containers = {{.name = "init", .image = init}};
    c.add("p", spec);
    const PodStatus status = c.status_at(c.world.now() + 9s);
    CHECK(status.phase == phase);
    CHECK(status.containers.at(0).restarts == restarts);
    c.remove("p", 0s);
  };
  check(Restart::always, "good", nullptr, Phase::running, 1);
  check(Restart::on_failure, "good", nullptr, Phase::succeeded, 0);
  check(Restart::on_failure, "bad", nullptr, Phase::running, 1);
  check(Restart::never, "bad", nullptr, Phase::failed, 0);
  check(Restart::never, "good", "bad", Phase::failed, 0);
  check(Restart::always, "good", "bad", Phase::pending, 1);
}

TEST_CASE("a crash loop waits 0, 10, 20 and at most 300 s, unless a run lasts ten minutes", "[kubernetes]") {
  OneNode c(R"({"name": "web", "pull": "0s", "runs_for": "1s", "fails": 1})");
  c.add("p", pod_with("web"));
  const ContainerStatus status = c.status_at(1000s).containers.at(0);
  CHECK(c.when("Started") == Seconds{5, 6, 17, 38, 79, 160, 321, 622, 923});
  CHECK(status.reason == "CrashLoopBackOff");
  CHECK(status.last_reason == "Error");
  CHECK(status.restarts == 8);

  OneNode steady(R"({"name": "web", "pull": "0s", "runs_for": "601s", "fails": 1})");
  steady.add("p", pod_with("web"));
  steady.run_until(2000s);
  CHECK(steady.when("Started") == Seconds{5, 606, 1207, 1808});
}

TEST_CASE("a process that hangs is taken out by readiness, and restarted by liveness", "[kubernetes]") {
  OneNode c(R"({"name": "web", "pull": "0s", "start": "4s", "hangs_after": "95s"})");
  c.add("p", with("web", [](PodSpec& s) { s.containers[0].readiness = s.containers[0].liveness = Probe{}; }));
  CHECK(!c.status_at(15s).ready);
  CHECK(c.status_at(17s).ready);
  CHECK(c.status_at(126s).ready);
  CHECK(!c.status_at(128s).ready);
  c.run_until(160s);
  CHECK(c.when("Killing") == Seconds{126});
  CHECK(c.when("Started") == Seconds{5, 156});  // It doesn't hear SIGTERM either.
}

TEST_CASE("liveness kills a slow starter, unless a startup probe holds it back", "[kubernetes]") {
  OneNode c(R"({"name": "web", "start": "45s"})");
  PodSpec spec = with("web", [](PodSpec& s) { s.containers[0].readiness = s.containers[0].liveness = Probe{}; });
  c.add("p", spec);
  spec.containers[0].startup = Probe{.failure_threshold = 6};
  c.add("q", spec);
  CHECK(!c.status_at(54s, "q").ready);
  CHECK(c.status_at(56s, "q").ready);
  CHECK(c.status_at(130s).containers.at(0).restarts == 3);
  CHECK(!c.status().ready);
  CHECK(c.status("q").containers.at(0).restarts == 0);
}

TEST_CASE("healthy pods with shallow probes make no events", "[kubernetes]") {
  const auto events_with = [](int pods) {
    OneNode c;
    for (int i = 0; i < pods; ++i)
      c.add("p" + std::to_string(i), with("web", [](PodSpec& s) {
              s.containers[0].startup = s.containers[0].readiness = s.containers[0].liveness = Probe{.period = 1s};
            }));
    const std::uint64_t before = c.run_until(30s).world.events();
    return c.run_until(230s).world.events() - before;
  };
  CHECK(events_with(30) < events_with(0) + 50);
}

TEST_CASE("a deep probe fails when requests take longer than its timeout", "[kubernetes]") {
  OneNode c(R"({"name": "web", "deep_probes": [{"path": "/db"}], "steps": [{"do": "wait", "time": "1500ms"}]})");
  c.add("p", with("web", [](PodSpec& s) { s.containers[0].readiness = Probe{.path = "/db"}; }));
  c.add("shallow", with("web", [](PodSpec& s) { s.containers[0].readiness = Probe{.path = "/ping"}; }));
  c.add("patient", with("web", [](PodSpec& s) { s.containers[0].readiness = Probe{.path = "/db", .timeout = 2s}; }));
  CHECK(!c.status_at(65s).ready);
  CHECK(c.status("shallow").ready);
  CHECK(c.status("patient").ready);
  CHECK(c.node().kubelet.probing.empty());
}

TEST_CASE("a container is killed at its memory limit", "[kubernetes]") {
  OneNode c(R"({"name": "leak", "pull": "0s", "leak_ki_per_second": 1024}, {"name": "fat", "memory_mi": 200})");
  for (const char* image : {"leak", "fat"})
    c.add(image, with(image, [](PodSpec& s) { s.containers[0].limits.memory = 100 * kMebibyte; }));
  CHECK(c.status_at(84s, "leak").containers.at(0).restarts == 0);
  CHECK(c.node().usage(55s).pods.at(0).memory / kMebibyte == 69);
  CHECK(c.status_at(86s, "leak").containers.at(0).last_reason == "OOMKilled");
  CHECK(c.status("fat").containers.at(0).reason == "CrashLoopBackOff");
  CHECK(c.status("fat").containers.at(0).last_reason == "OOMKilled");
}

TEST_CASE("preStop spends the grace period, and SIGKILL comes at least 2 s after SIGTERM", "[kubernetes]") {
  const auto check = [](const char* on_term, Duration pre_stop, Duration lasts) {
    INFO(on_term << ' ' << pre_stop / 1s);
    OneNode c(fmt::format(R"({{"name": "web", "on_term": "{}"}})", on_term));
    PodSpec spec = pod_with("web");
    spec.containers[0].pre_stop = pre_stop;
    c.add("p", spec);
    c.run_until(20s);
    c.remove("p");
    if (lasts > 0s) CHECK(c.status_at(20s + lasts - 100ms).ready);
    CHECK(c.running_at(20s + lasts + 100ms) == 0);
    CHECK(!c.find(Kind::pod, "p"));
    CHECK(c.node().pods.empty());
  };
  check("exit", 0s, 0s);
  check("drain", 10s, 10s);
  check("ignore", 0s, 30s);
  check("ignore", 10s, 30s);
  check("ignore", 29s, 31s);
  check("ignore", 60s, 32s);
  check("exit", 60s, 30s);
}

TEST_CASE("a pod that is deleted by force runs for 2 s more", "[kubernetes]") {
  OneNode c(R"({"name": "web", "on_term": "ignore"})");
  c.add("p", pod_with("web"));
  c.run_until(10s);
  c.remove("p");
  const std::uint64_t running_pods_version = c.run_until(15s).role<WorkerNode>("n1").running_pods_version;
  c.remove("p", 0s);
  CHECK(!c.find(Kind::pod, "p"));
  CHECK(c.running_at(16900ms) == 1);
  CHECK(c.running_at(17100ms) == 0);
  CHECK(c.node().running_pods_version == running_pods_version + 1);
}

TEST_CASE("a status that could not be written is written later", "[kubernetes]") {
  OneNode c;
  c.add("p", with("job", [](PodSpec& s) { s.restart = PodSpec::Restart::never; }));
  c.world.apply(command::Crash{c.world.find("api")});
  CHECK(c.status_at(40s).phase == Phase::pending);
  c.world.apply(command::Restart{c.world.find("api")});
  CHECK(c.status_at(65s).phase == Phase::succeeded);
}

TEST_CASE("a kubelet keeps to its limit of requests", "[kubernetes]") {
  OneNode c(R"({"name": "*", "pull": "0s"})", R"("kubeAPIQPS": 1, "kubeAPIBurst": 2)");
  c.add("puller", pod_with("web"));
  c.run_until(10s);
  for (const char* name : {"a", "b", "c", "d"}) c.add(name, pod_with("web"));
  CHECK(c.status_at(11500ms, "c").ready);
  CHECK(!c.status("d").ready);
  CHECK(c.status_at(12500ms, "d").ready);
}

TEST_CASE("eviction takes pods above their request first, by priority and then by amount", "[kubernetes]") {
  OneNode c(R"({"name": "web", "memory_mi": 100}, {"name": "hog", "memory_mi": 0, "leak_ki_per_second": 2048})",
            R"("memory": "1000Mi")");
  c.send(
      {Verb::create, Ref(Object{.key = {Kind::priority_class, "", "high"}, .spec = Stanza::of(PriorityClassSpec{9})})});
  c.add("within", pod_with("web", {0, 100 * kMebibyte}));
  c.add("little", pod_with("web", {0, 90 * kMebibyte}));
  c.add("much", pod_with("web", {0, 10 * kMebibyte}));
  c.add("hog", with("hog", [](PodSpec& s) { s.priority_class = "high"; }));
  CHECK(!c.node_at(305s).memory_pressure);
  CHECK(c.node_at(325s).memory_pressure);
  c.add("best-effort", pod_with("web"));
  CHECK(c.status("best-effort").reason == "Evicted");
  CHECK(c.node_at(700s).memory_pressure);
  CHECK(!c.node_at(725s).memory_pressure);
  std::string order;
  for (const Event& event : c.node().events.latest) order += event.reason == "Evicted" ? event.about.name + ' ' : "";
  CHECK(order == "much best-effort little hog ");
  CHECK(c.status("much").phase == Phase::failed);
  CHECK(c.status("much").reason == "Evicted");
  CHECK(c.status("within").ready);
}

TEST_CASE("after a crash the pods start again, and their restarts count on", "[kubernetes]") {
  OneNode c(R"({"name": "long", "runs_for": "1h"})");
  c.add("p", with("web", [](PodSpec& s) { s.init_containers = {{.name = "init", .image = "web"}}; }));
  c.add("job", with("long", [](PodSpec& s) { s.restart = PodSpec::Restart::never; }));
  for (const std::int64_t restarts : {1, 2}) {
    const std::uint64_t running_pods_version = c.run_for(20s).role<WorkerNode>("n1").running_pods_version;
    c.reboot();
    const PodStatus status = c.status_at(c.world.now() + 5s);
    CHECK(status.ready);
    CHECK(status.containers.at(0).restarts == restarts);
    CHECK(status.containers.at(1).restarts == restarts);
    CHECK(c.node().running_pods_version > running_pods_version);
    CHECK(c.when("Pulling").empty());
  }
  CHECK(c.status("job").phase == Phase::failed);
}

TEST_CASE("containers go on while the kubelet is away, and it catches up", "[kubernetes]") {
  OneNode c(R"({"name": "short", "runs_for": "20s"})");
  c.add("p", with("web", [](PodSpec& s) { s.containers[0].readiness = Probe{}; }));
  c.add("short", pod_with("short"));
  c.add("forced", pod_with("web"));
  c.run_until(15s);
  c.restart_kubelet(30s);
  c.remove("forced", 0s);
  CHECK(c.running_at(44s) == 2);
  CHECK(c.lease()->spec.as<LeaseSpec>().renewed < 15s);
  CHECK(c.status_at(46s, "short").containers.at(0).restarts == 1);
  CHECK(c.node().pods.size() == 2);
  CHECK(c.status_at(60s).containers.at(0).restarts == 0);
  CHECK(c.status().ready_changed < 15s);
}

TEST_CASE("a stale first list brings a deleted pod back, and a consistent one doesn't", "[kubernetes]") {
  for (const bool consistent : {false, true}) {
    OneNode c("", fmt::format(R"("consistent_first_list": {})", consistent));
    c.add("p", pod_with("web"));
    c.run_until(10s).world.apply(command::Tell{c.world.find("api"), Value::of(StallCache{30s})});
    c.remove("p", 0s);
    c.reboot();
    CHECK(c.running_at(35s) == (consistent ? 0 : 1));
    CHECK(c.running_at(100s) == 0);
  }
}

TEST_CASE("a fault finds the host of a pod by its name before the beginning of another", "[kubernetes]") {
  OneNode c(
      "", "",
      R"({"at": "10s", "do": "crash", "node": "the host of web-1"}, {"at": "12s", "do": "crash", "node": "the host of web"})",
      R"(, {"name": "n2", "role": "kubernetes.node"})");
  c.add("web-10", pod_with("web"));
  c.send({Verb::create, Ref(pod("web-1", with("web", [](PodSpec& s) { s.node_name = "n2"; })))});
  CHECK(c.run_until(11s).world.state(c.world.find("n2")) == HostState::down);
  CHECK(c.world.state(c.world.find("n1")) != HostState::down);
  CHECK(c.run_until(13s).world.state(c.world.find("n1")) == HostState::down);
}

TEST_CASE("a process that drains ends with its last request, and a request can take it over its limit",
          "[kubernetes]") {
  OneNode c(R"({"name": "web", "memory_ki_per_request": 30000, "deep_probes": [{"path": "/"}],
                "steps": [{"do": "wait", "time": "5s"}]})");
  PodSpec spec = with("web", [](PodSpec& s) { s.containers[0].readiness = Probe{.path = "/", .timeout = 9s}; });
  c.add("p", spec);
  spec.containers[0].limits.memory = 40 * kMebibyte;
  c.add("tight", spec);
  CHECK(c.status_at(10s, "tight").containers.at(0).last_reason == "OOMKilled");
  c.remove("p");
  CHECK(c.run_until(12900ms).find(Kind::pod, "p"));
  CHECK(!c.run_until(13100ms).find(Kind::pod, "p"));
}

TEST_CASE("over a bad network, through crashes and restarts, a node ends up with exactly its pods", "[kubernetes]") {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    INFO(seed);
    Cluster c(
        {.nodes = R"({"name": "n1", "role": "kubernetes.node"})",
         .rest =
             R"("network": {"default": {"latency": {"uniform": ["1ms", "300ms"]}, "loss": 0.03, "duplicate": 0.1}})",
         .seed = seed});
    Rng rng{seed};
    const NodeId n1 = c.world.find("n1");
    for (int i = 0; i < 60; ++i) {
      const std::string name = "p" + std::to_string(rng.below(6));
      Request removal = request_for(Verb::remove, {Kind::pod, "default", name});
      const std::uint64_t what = rng.below(10);
      if (what == 0) c.world.apply(command::Tell{n1, Value::of(RestartKubelet{})});
      if (what == 1) c.world.apply(command::Crash{n1});
      c.run_for(ms(static_cast<std::int64_t>(rng.below(4000))));
      if (what == 1) c.world.apply(command::Restart{n1});
      if (what == 2) removal.grace = 0s;
      PodSpec spec = with("web", [](PodSpec& s) { s.containers[0].readiness = s.containers[0].liveness = Probe{}; });
      spec.containers[0].pre_stop = 3s;
      spec.node_name = "n1";
      c.send(what < 5 ? removal : Request{Verb::create, Ref(pod(name, spec))});
    }
    std::set<Uid> wanted;
    for (const Ref& pod : c.run_for(4min).all(Kind::pod)) {
      CHECK(is_healthy(*pod));
      wanted.insert(pod->uid);
    }
    const WorkerNode& node = c.role<WorkerNode>("n1");
    CHECK(node.active == wanted);
    CHECK(node.pods.size() == wanted.size());
    CHECK(node.running_pods().size() == wanted.size());
    CHECK(node.applications.listeners.size() == wanted.size());
  }
}

TEST_CASE("a scrape tells what each running pod has used", "[kubernetes]") {
  OneNode c(R"({"name": "web", "pull": "0s", "idle_millicores": 250})");
  c.add("p", pod_with("web"));
  const std::vector<PodUsage::Sample> samples = c.run_until(25s).role<WorkerNode>("n1").usage(25s).pods;
  REQUIRE(samples.size() == 1);
  CHECK((samples[0].cpu + 50ms) / 100ms == 50);
  CHECK(samples[0].memory == 20 * kMebibyte);
}

}  // namespace netsplit::kubernetes::kubelet_test
