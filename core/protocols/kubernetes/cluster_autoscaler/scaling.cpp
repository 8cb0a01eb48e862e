// What a scan decides: which machines to order, and which to remove.
#include <algorithm>

#include "core/base/fixed_math.h"
#include "core/protocols/kubernetes/cluster_autoscaler/cluster_autoscaler.h"
#include "core/protocols/kubernetes/cluster_autoscaler/simulation.h"
#include "core/protocols/kubernetes/objects/policies.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kOrdersMachines{"orders machines"};
constexpr std::size_t kPodsInOneScan = 10'000;
constexpr std::int64_t kMaxNodesPerScaleUp = 1000;
constexpr std::int64_t kNonEmptyCandidates = 30;
constexpr std::int64_t kScaleDownParallelism = 10;
constexpr Duration kUnremovableRecheck = 5min;

bool is_ready_node(const scheduling::NodeInfo& info) { return node_status(*info.node).ready == NodeStatus::Ready::yes; }

bool has_pods_to_move(const scheduling::NodeInfo& info) {
  return std::any_of(info.pod_infos.begin(), info.pod_infos.end(),
                     [](const scheduling::PodInfo& t) { return needs_eviction(*t.pod) && !t.pod->is_terminating(); });
}

bool is_underused(const scheduling::NodeInfo& info, Ratio threshold) {
  const auto below = [&](std::int64_t part, std::int64_t whole) {
    return static_cast<Wide>(part) * Ratio::kOne < static_cast<Wide>(whole) * threshold.ppb;
  };
  return below(info.requested.cpu, info.allocatable.cpu) && below(info.requested.memory, info.allocatable.memory);
}

/// A pod blocks its node's removal if no controller would replace it, or if its budget allows no eviction now.
bool keeps_its_node(const Object& pod, const Cache& cache, bool skip_system_pods) {
  if (!needs_eviction(pod) || pod.is_terminating()) return false;
  bool covered = false;
  for (const auto& [key, budget] : cache.all(Kind::disruption_budget, pod.key.space)) {
    if (!budget->spec.as<BudgetSpec>().covers(pod)) continue;
    if (budget->status.as<BudgetStatus>().allowed < 1) return true;
    covered = true;
  }
  return pod.owner.uid == 0 || (skip_system_pods && !covered && pod.key.space == kSystemSpace);
}

/// Sorts pods by their share of a machine of that size.
void sort_largest_first(std::vector<Ref>& pods, const Resources& machine) {
  std::map<std::pair<std::int64_t, std::int64_t>, Ref> sorted;
  for (const Ref& pod : pods) {
    const Resources r = total_of(pod_spec(*pod));
    const std::int64_t share = std::min(r.cpu, machine.cpu) * 10'000 / std::max<std::int64_t>(1, machine.cpu) +
                               std::min(r.memory, machine.memory) * 10'000 / std::max<std::int64_t>(1, machine.memory);
    sorted[{-share, pod->uid}] = pod;
  }
  pods.clear();
  for (const auto& [rank, pod] : sorted) pods.push_back(pod);
}

/// `estimates` has one entry for each group. `barred` counts the groups that were not considered, by reason.
std::string why_no_scale_up(std::uint64_t equivalence_key, const std::vector<scheduling::Estimate>& estimates,
                            std::map<std::string, std::int64_t> barred) {
  for (const scheduling::Estimate& e : estimates)
    if (const auto refusal = e.refusals.find(equivalence_key); refusal != e.refusals.end())
      for (const std::string& reason : refusal->second) ++barred[reason];
  std::string message = "pod didn't trigger scale-up:";
  for (const auto& [reason, groups] : barred) message += ' ' + std::to_string(groups) + ' ' + reason + ',';
  message.pop_back();
  return message;
}

}  // namespace

/// The machines of the group that can be ordered now, in that order.
std::vector<const NodeGroup::Member*> ClusterAutoscaler::spares_of(const NodeGroup& group) const {
  const std::int64_t room = std::min(group.max - size_of(group), kMaxNodesPerScaleUp);
  std::vector<const NodeGroup::Member*> spares;
  for (const NodeGroup::Member& member : *group.members)
    if (as_number(spares.size()) < room && !changing.contains(member.node->key.name) &&
        !node_index.value.find(member.node->key.name))
      spares.push_back(&member);
  return spares;
}

void ClusterAutoscaler::order(std::uint32_t group, std::size_t count, Outbox& out) {
  const std::vector<const NodeGroup::Member*> spares = spares_of(config.groups[group]);
  count = std::min(count, spares.size());
  if (count == 0) return;
  for (std::size_t i = 0; i < count; ++i)
    changing[spares[i]->node->key.name] = {Stage::ordered, spares[i]->host, group, out.elapsed()};
  no_scale_down_before = std::max(no_scale_down_before, out.elapsed() + config.delay_after_add);
  out.note(kOrdersMachines, count);
}

/// Adds the machines that are coming, and removes those that are going. Returns the pods that still fit nowhere.
std::vector<Ref> ClusterAutoscaler::simulate_arrivals(scheduling::Simulation& simulation, const Outbox& out) const {
  for (const NodeGroup& group : config.groups)
    for (const NodeGroup::Member& member : *group.members)
      if (const auto at = changing.find(member.node->key.name);
          at != changing.end() && at->second.stage <= Stage::starting)
        simulation.add_node(member.node);
  for (const auto& [name, progress] : changing)
    if (progress.stage >= Stage::tainting && simulation.now().find(name) && !simulation.remove_node(name))
      simulation.node_index().set_node(name, {});
  if (unschedulable.empty()) return {};
  const std::vector<scheduling::Slot> nodes = simulation.node_index().order();
  std::vector<Ref> waiting;
  for (const auto& [key, said] : unschedulable) {
    const Ref pod = client.cache.find(key);
    // Preemption is already making room for a nominated pod.
    if (const std::string& nominated = pod_status(*pod).nominated_node; simulation.now().find(nominated))
      simulation.put(pod, nominated);
    else if (config.new_pod_delay == Duration::zero() || out.now() - pod->created >= config.new_pod_delay)
      waiting.push_back(pod);
    if (waiting.size() == kPodsInOneScan) break;
  }
  std::set<std::uint64_t> hopeless;
  std::erase_if(waiting, [&](const Ref& pod) {
    const std::uint64_t equivalence_key = scheduling::equivalence_key_of(*pod);
    if (!hopeless.contains(equivalence_key) && simulation.place(pod, nodes)) return true;
    hopeless.insert(equivalence_key);
    return false;
  });
  return waiting;
}

/// At most one group grows in a scan.
bool ClusterAutoscaler::scale_up(scheduling::Simulation& simulation, std::vector<Ref> pods, Outbox& out) {
  const std::int64_t room = config.max_nodes_total == 0
                                ? kMaxNodesPerScaleUp
                                : config.max_nodes_total - as_number(simulation.node_index().order().size());
  std::vector<scheduling::Estimate> estimates(config.groups.size());
  std::map<std::string, std::int64_t> barred;
  std::vector<std::uint32_t> best;
  const auto cost = [&](std::uint32_t g) {
    if (config.expander == Expander::random) return std::int64_t{0};
    return config.expander == Expander::least_waste ? estimates[g].waste : -as_number(estimates[g].helped.size());
  };
  for (std::uint32_t g = 0; g < config.groups.size(); ++g) {
    std::vector<Ref> spares;
    for (const NodeGroup::Member* member : spares_of(config.groups[g]))
      if (as_number(spares.size()) < room) spares.push_back(member->node);
    const bool backing_off = backoff.contains(g) && backoff[g].until > out.elapsed();
    if (backing_off || spares.empty()) {
      ++barred[backing_off ? "in backoff after failed scale-up"
               : room <= 0 ? "max total nodes in cluster reached"
                           : "max node group size reached"];
      continue;
    }
    sort_largest_first(pods, node_status(*spares[0]).allocatable);
    estimates[g] = scheduling::estimate(simulation, pods, spares);
    if (estimates[g].machines == 0) continue;
    if (!best.empty() && cost(g) < cost(best[0])) best.clear();
    if (best.empty() || cost(g) == cost(best[0])) best.push_back(g);
  }
  const auto say = [&](const Object& pod, const char* reason, const std::string& message) {
    if (std::exchange(unschedulable[pod.key], message) != message) record(pod.key, false, reason, message, out);
  };
  if (best.empty()) {
    for (const Ref& pod : pods)
      say(*pod, "NotTriggerScaleUp", why_no_scale_up(scheduling::equivalence_key_of(*pod), estimates, barred));
    return false;
  }
  const std::uint32_t chosen = best[static_cast<std::size_t>(out.pick(best.size()))];
  const NodeGroup& group = config.groups[chosen];
  const std::int64_t before = size_of(group);
  order(chosen, estimates[chosen].machines, out);
  const std::string message = "pod triggered scale-up: [{" + group.name + ' ' + std::to_string(before) + "->" +
                              std::to_string(size_of(group)) + " (max: " + std::to_string(group.max) + ")}]";
  for (const Ref& pod : estimates[chosen].helped) say(*pod, "TriggeredScaleUp", message);
  return true;
}

/// An unneeded node stays removed in the simulation, so that no two nodes count on the same free room.
void ClusterAutoscaler::find_unneeded(scheduling::Simulation& simulation, const Outbox& out) {
  const std::map<std::string, Time> before = std::exchange(unneeded, {});
  // A machine that is still coming has no room for an evicted pod.
  for (const auto& [name, progress] : changing)
    if (progress.stage <= Stage::starting && simulation.now().find(name)) simulation.node_index().set_node(name, {});
  // Nodes that were unneeded keep their place in the order, and empty nodes come before the others.
  std::map<std::pair<Time, std::string>, bool> candidates;
  for (const NodeGroup& group : config.groups) {
    if (size_of(group) <= group.min) continue;
    for (const NodeGroup::Member& member : *group.members) {
      const std::string& name = member.node->key.name;
      const scheduling::NodeInfo* info = simulation.now().find(name);
      if (!info || changing.contains(name) || unremovable.contains(name)) continue;
      if (is_ready_node(*info) && !is_underused(*info, config.utilization_threshold)) continue;
      const bool busy = has_pods_to_move(*info);
      const auto known = before.find(name);
      candidates[{known != before.end() ? known->second : kForever - Duration{busy ? 0s : 1s}, name}] = busy;
    }
  }
  std::int64_t busy_ones = 0;
  for (const auto& [rank, busy] : candidates) {
    if (busy && ++busy_ones > kNonEmptyCandidates) continue;
    const std::string& name = rank.second;
    const std::vector<scheduling::PodInfo>& pod_infos = simulation.now().find(name)->pod_infos;
    const bool kept = std::any_of(pod_infos.begin(), pod_infos.end(), [&](const scheduling::PodInfo& t) {
      return keeps_its_node(*t.pod, client.cache, config.skip_system_pods);
    });
    if (!kept && simulation.remove_node(name))
      unneeded[name] = std::min(rank.first, out.elapsed());
    else
      unremovable[name] = out.elapsed() + kUnremovableRecheck;
  }
}

/// Empty nodes go in bulk, and the others one at a time.
void ClusterAutoscaler::scale_down(Outbox& out) {
  std::int64_t going = 0;
  bool draining = false;
  for (const auto& [name, progress] : changing) {
    if (progress.stage != Stage::tainting && progress.stage != Stage::draining) continue;
    ++going;
    const scheduling::NodeInfo* info = node_index.value.find(name);
    draining = draining || progress.stage == Stage::draining || (info && has_pods_to_move(*info));
  }
  for (const bool busy : {false, true})
    for (std::uint32_t g = 0; g < config.groups.size(); ++g) {
      std::int64_t surplus = size_of(config.groups[g]) - config.groups[g].min;
      for (const NodeGroup::Member& member : *config.groups[g].members) {
        const Key& key = member.node->key;
        const auto since = unneeded.find(key.name);
        if (since == unneeded.end() || surplus <= 0 || going == kScaleDownParallelism || (busy && draining)) continue;
        const scheduling::NodeInfo& info = *node_index.value.find(key.name);
        const Duration wait = is_ready_node(info) ? config.unneeded_time : config.unready_time;
        if (has_pods_to_move(info) != busy || out.elapsed() - since->second < wait) continue;
        unneeded.erase(since);
        changing[key.name] = {Stage::tainting, member.host, g, out.elapsed()};
        record(key, false, "ScaleDown", "marked the node as toBeDeleted/unschedulable", out);
        --surplus;
        ++going;
        draining = draining || busy;
      }
    }
}

void ClusterAutoscaler::plan(Outbox& out) {
  std::int64_t nodes = 0;
  std::int64_t unready = 0;
  for (const scheduling::NodeInfo& info : node_index.value.node_infos) {
    nodes += info.node ? 1 : 0;
    unready += info.node && !is_ready_node(info) && !changing.contains(*info.name) ? 1 : 0;
  }
  // ok-total-unready-count and max-total-unready-percentage: more machines would not help such a cluster.
  if (unready > 3 && unready * 100 > nodes * 45) return unneeded.clear();
  for (std::uint32_t g = 0; g < config.groups.size(); ++g)
    if (const std::int64_t missing = config.groups[g].min - size_of(config.groups[g]); missing > 0)
      order(g, static_cast<std::size_t>(missing), out);
  scheduling::Simulation simulation{node_index.value, client.cache};
  std::vector<Ref> pods = simulate_arrivals(simulation, out);
  if ((!pods.empty() && scale_up(simulation, std::move(pods), out)) || !config.scale_down) return;
  find_unneeded(simulation, out);
  if (out.elapsed() >= no_scale_down_before) scale_down(out);
}

}  // namespace netsplit::kubernetes
