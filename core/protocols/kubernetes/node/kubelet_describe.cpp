// The description of a node and its pods.
#include <algorithm>
#include <array>

#include "core/protocols/kubernetes/node/worker_node.h"

namespace netsplit::kubernetes {
namespace {

constexpr std::size_t kMostPodRows = 250;

std::pair<std::string, Tone> state_on_node(const PodWorker& w, bool listed) {
  if (w.evicted) return {"Evicted", Tone::bad};
  if (w.pod->is_terminating() || (w.gone && listed)) return {"Terminating", Tone::waiting};
  for (const ContainerRun& c : w.containers) {
    const std::string& reason = c.status.reason;
    if (reason.ends_with("BackOff") || reason == "ErrImagePull" || c.failed) return {reason, Tone::bad};
  }
  if (w.is_init(w.reached))
    return {"Init:" + std::to_string(w.reached) + '/' + std::to_string(w.spec().init_containers.size()), Tone::active};
  if (w.status.phase == PodStatus::Phase::pending) return {"ContainerCreating", Tone::active};
  return {w.status.ready ? "Running" : "NotReady", w.status.ready ? Tone::good : Tone::waiting};
}

/// 3 for the pod's name, 2 for its workload's name, 1 for a prefix, 0 for no match. So web-1 is not taken for web-10.
std::uint64_t pod_match_rank(const Object& pod, std::string_view asked) {
  asked = asked.substr(asked.rfind('/') + 1);
  const bool pattern = asked.ends_with('*');
  if (pattern) asked.remove_suffix(1);
  if (!pattern && asked == pod.key.name) return 3;
  const std::string_view owner = pod.owner.name;
  const bool has_owner_too = pod.owner.kind == Kind::replica_set || pod.owner.kind == Kind::job;
  if (asked.empty()) return 0;
  if (!pattern && (asked == owner || (has_owner_too && asked == owner.substr(0, owner.rfind('-'))))) return 2;
  return pod.key.name.starts_with(asked) ? 1 : 0;
}

}  // namespace

void WorkerNode::describe(Describer& d) const {
  std::uint64_t asked = 0;
  std::int64_t ready = 0;
  for (const Uid uid : active) {
    const PodWorker& w = pods.at(uid);
    ready += w.status.ready ? 1 : 0;
    if (!d.asked_for().empty()) asked = std::max(asked, pod_match_rank(*w.pod, d.asked_for()));
  }
  d.post("host", asked > 0, asked, "a pod");
  if (booted && !kubelet.runs)
    d.standing("no kubelet", Tone::bad);
  else if (!kubelet.registered || !kubelet.node)
    d.standing("unregistered", Tone::waiting);
  else if (kubelet.memory_pressure)
    d.standing("low on memory", Tone::bad);
  else if (node_spec(*kubelet.node).unschedulable)
    d.standing("cordoned", Tone::waiting);
  else
    d.standing("ready", Tone::plain);
  d.number("pods", as_number(active.size()));
  d.number("ready pods", ready);
  d.number("restarts", counts.restarts);
  d.number("failed probes", counts.failed_probes);
  d.number("killed out of memory", counts.out_of_memory);
  d.number("killed after grace period", counts.killed);
  d.number("evicted pods", counts.evicted);
  d.number("rejected pods", counts.rejected);
  d.nested("kubelet", client);
  applications.describe(d);
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 6> kColumns{"pod",         "state",          "restarts",
                                                            "CPU request", "memory request", "image"};
  d.table("its pods", kColumns);
  std::size_t rows = 0;
  for (auto at = active.begin(); at != active.end() && rows < kMostPodRows; ++at, ++rows) {
    const PodWorker& w = pods.at(*at);
    std::int64_t restarts = 0;
    for (const ContainerRun& c : w.containers) restarts += c.status.restarts;
    const Resources requests = total_of(w.spec());
    const auto [state, tone] = state_on_node(w, kubelet.listed);
    const std::array<std::string, 6> cells{w.pod->key.name,
                                           state,
                                           std::to_string(restarts),
                                           cpu_text(requests.cpu),
                                           memory_text(requests.memory),
                                           w.spec().containers.empty() ? "" : w.spec().containers.front().image};
    d.row(cells, tone);
  }
}

}  // namespace netsplit::kubernetes
