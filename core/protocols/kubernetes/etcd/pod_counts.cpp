#include "core/protocols/kubernetes/etcd/pod_counts.h"

#include "core/protocols/kubernetes/objects/workloads.h"

namespace netsplit::kubernetes {
namespace {

constexpr std::size_t kWorkloadsCounted = 50;

void describe_workload(const Object& o, Describer& d) {
  const WorkloadStatus& s = workload_status(o);
  d.begin(o.key.space == "default" ? o.key.text() : o.key.space + '/' + o.key.text());
  if (o.key.kind == Kind::job) {
    d.number("active", s.replicas);
    d.number("succeeded", s.succeeded);
    d.number("failed", s.failed);
  } else {
    const std::int64_t wanted = o.key.kind == Kind::daemon_set ? s.desired : o.replicas;
    d.number("wanted", wanted);
    d.number("ready", s.ready, {}, s.ready < wanted ? Tone::waiting : Tone::plain);
    d.number("available", s.available);
    d.number("updated", s.updated);
  }
  d.end();
}

}  // namespace

PodCounts PodCounts::of(const Cache& store) {
  PodCounts pod_counts;
  for (const auto& [key, pod] : store.all(Kind::pod)) pod_counts.count(pod, 1);
  return pod_counts;
}

void PodCounts::count(const Ref& object, std::int64_t times) {
  if (!object || object->key.kind != Kind::pod) return;
  const PodStatus& status = pod_status(*object);
  pods += times;
  if (is_healthy(*object)) ready += times;
  if (is_active(*object) && status.phase == PodStatus::Phase::pending) pending += times;
  if (is_active(*object) && object->node.empty()) unscheduled += times;
  if (object->is_terminating()) terminating += times;
  if (status.phase == PodStatus::Phase::failed) failed += times;
  for (const ContainerStatus& c : status.containers) restarts += times * c.restarts;
}

void PodCounts::describe(const Cache& store, Describer& d) const {
  d.begin("pods");
  d.number("all", pods);
  d.number("ready", ready);
  d.number("pending", pending, {}, pending > 0 ? Tone::waiting : Tone::plain);
  d.number("unscheduled", unscheduled);
  d.number("terminating", terminating);
  d.number("failed", failed, {}, failed > 0 ? Tone::bad : Tone::plain);
  d.number("restarts", restarts);
  d.end();
  for (const Kind kind : {Kind::deployment, Kind::stateful_set, Kind::daemon_set, Kind::replica_set, Kind::job}) {
    std::size_t seen = 0;
    for (const auto& [key, object] : store.all(kind)) {
      if (++seen > kWorkloadsCounted) break;
      // Skip owned workloads: they come and go under new names.
      if (object->owner.uid == 0) describe_workload(*object, d);
    }
  }
}

}  // namespace netsplit::kubernetes
