#pragma once
#include <algorithm>
#include <functional>

#include "core/protocols/kubernetes/controllers/controller_manager.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::lab {

/// A cluster with controllers alone. The test plays scheduler and kubelets, so that it decides each step of each pod.
struct Workloads : Cluster {
  explicit Workloads(const std::string& config = {})
      : Cluster({.nodes = fmt::format(R"({{"name": "cm", "role": "kubernetes.controller_manager", "config": {{
          "node-monitor-grace-period": "24h", "node-startup-grace-period": "24h"{}}}}})",
                                      config.empty() ? "" : ", " + config)}) {
    while (!run_for(1s).role<ControllerManager>("cm").client.has_synced()) REQUIRE(world.now() < 10s);
  }
  void settle() { run_for(1s); }
  void create(Object object, const std::function<void(WorkloadSpec&)>& change = {}) {
    WorkloadSpec spec = workload_spec(object);
    if (change) change(spec);
    if (change) object.spec = Stanza::of(spec);
    send({Verb::create, Ref(std::move(object))});
    settle();
  }
  void edit(Kind kind, const std::string& name, const std::function<void(WorkloadSpec&)>& change) {
    Object object = *find(kind, name);
    WorkloadSpec spec = workload_spec(object);
    change(spec);
    object.spec = Stanza::of(spec);
    send(patch(Verb::update, object));
    settle();
  }
  void set_image(const std::string& object, const std::string& image) {
    type({.action = Action::set_image, .object = object, .image = image});
    settle();
  }
  void scale(const std::string& object, std::int64_t replicas) {
    type({.action = Action::scale, .object = object, .replicas = replicas});
    settle();
  }
  /// One that is ready, and has no taints. Nothing renews its lease.
  void add_node(const std::string& name) {
    const Key key{Kind::node, {}, name};
    send({Verb::create, Ref(Object{.key = key, .status = Stanza::of(NodeStatus{.ready = NodeStatus::Ready::yes})})});
    send({Verb::update, Ref(Object{.key = key})});
  }
  void restart_controllers() {
    world.apply(command::Crash{world.find("cm")});
    world.apply(command::Restart{world.find("cm")});
    run_for(30s);
    REQUIRE(manager().client.has_synced());
  }
  void bind(Object pod, const std::string& node = "n") {
    pod.node = pod_spec(pod).placement.only_node.empty() ? node : pod_spec(pod).placement.only_node;
    send(patch(Verb::bind, pod));
  }
  void report(Object pod, PodStatus status) {
    if (pod.node.empty()) bind(pod);
    status.ready_changed = world.now();
    pod.status = Stanza::of(std::move(status));
    send(patch(Verb::update_status, pod));
  }
  void make_ready(const Object& pod) { report(pod, {.phase = PodStatus::Phase::running, .ready = true}); }
  void remove(const Object& object, std::optional<Duration> grace = {}) {
    Request request = patch(Verb::remove, object);
    request.grace = grace;
    send(request);
  }
  /// So many times: terminating pods go, and new ones run. They get ready unless their image is "bad".
  void step(int times = 1) {
    for (; times > 0; --times) {
      for (const Ref& pod : all(Kind::pod)) {
        if (pod->is_terminating())
          remove(*pod, 0s);
        else if (pod_status(*pod).phase == PodStatus::Phase::pending)
          report(*pod, {.phase = PodStatus::Phase::running, .ready = image_in(*pod) != "bad"});
      }
      settle();
    }
  }
  static std::string image_in(const Object& pod) { return pod_spec(pod).containers[0].image; }
  /// The active ones; of one image, if one is given.
  std::vector<Ref> pods(const std::string& image = {}) const {
    std::vector<Ref> found = all(Kind::pod);
    std::erase_if(found, [&](const Ref& p) { return !is_active(*p) || (!image.empty() && image_in(*p) != image); });
    return found;
  }
  WorkloadStatus status(Kind kind, const std::string& name) const { return workload_status(*find(kind, name)); }
  const ControllerManager& manager() const { return role<ControllerManager>("cm"); }
  /// The messages of the events with this reason.
  std::vector<std::string> events(std::string_view reason) const {
    std::vector<std::string> found;
    for (const Event& event : manager().events.latest)
      if (event.reason == reason) found.push_back(event.message);
    return found;
  }
};

}  // namespace netsplit::kubernetes::lab
