#include <algorithm>

#include "core/protocols/kubernetes/objects/policies.h"
#include "core/protocols/kubernetes/scheduler/plugins.h"

namespace netsplit::kubernetes::scheduling {
namespace {

struct Candidate {
  Slot slot = 0;
  std::vector<const PodInfo*> victims;
  std::int64_t violations = 0;  ///< How many victims violate a disruption budget.
  Unfit unfit = 0;              ///< The filters' result with all pods of lower priority gone.
};

/// Higher priority wins, and then the longer running time.
bool is_more_important(const PodInfo* a, const PodInfo* b) {
  if (a->priority != b->priority) return a->priority > b->priority;
  const Time first = pod_status(*a->pod).started;
  const Time second = pod_status(*b->pod).started;
  return first != second ? first < second : a->uid < b->uid;
}

/// Which of these pods would violate a budget if all were evicted in this order.
std::vector<bool> violates_budget(const std::vector<const PodInfo*>& pods, const Cache& cache) {
  std::map<std::int64_t, std::int64_t> taken;
  std::vector<bool> breaks(pods.size());
  for (std::size_t i = 0; i < pods.size(); ++i) {
    const Object& pod = *pods[i]->pod;
    for (const auto& [key, budget] : cache.all(Kind::disruption_budget, pod.key.space)) {
      const BudgetSpec& spec = budget->spec.as<BudgetSpec>();
      const BudgetStatus& status = budget->status.as<BudgetStatus>();
      if (pod.labels->empty() || !spec.covers(pod) || spec.selector->empty()) continue;
      if (!status.disrupted.contains(pod.key.name) && ++taken[budget->uid] > status.allowed) breaks[i] = true;
    }
  }
  return breaks;
}

/// Removes all pods of lower priority, and then reprieves as many as it can, starting with those that a budget protects.
Candidate select_victims(Filters& f, const Cache& cache, Slot slot) {
  Candidate c{slot};
  std::vector<const PodInfo*> lower;
  for (const PodInfo& pod_info : f.node_index.node_infos[slot].pod_infos)
    if (pod_info.priority < f.own.priority) lower.push_back(&pod_info);
  if (lower.empty()) return c;
  for (const PodInfo* pod_info : lower) f.assume_pod(*pod_info, slot, -1);
  c.unfit = f.check(slot);
  if (c.unfit) {
    for (const PodInfo* pod_info : lower) f.assume_pod(*pod_info, slot, 1);
    return c;
  }
  std::sort(lower.begin(), lower.end(), is_more_important);
  const std::vector<bool> breaks = violates_budget(lower, cache);
  for (const bool guarded : {true, false})
    for (std::size_t i = 0; i < lower.size(); ++i) {
      if (breaks[i] != guarded) continue;
      f.assume_pod(*lower[i], slot, 1);
      if (!f.check(slot)) continue;
      f.assume_pod(*lower[i], slot, -1);
      c.victims.push_back(lower[i]);
      c.violations += guarded ? 1 : 0;
    }
  for (const PodInfo* pod_info : c.victims) f.assume_pod(*pod_info, slot, 1);
  std::sort(c.victims.begin(), c.victims.end(), is_more_important);
  return c;
}

/// The lowest cost wins (pickOneNodeForPreemption). Priorities are summed from their minimum, so that one more victim never helps.
std::array<std::int64_t, 5> preemption_cost(const Candidate& c) {
  std::int64_t sum = 0;
  for (const PodInfo* victim : c.victims) sum += victim->priority - std::int64_t{INT32_MIN};
  const PodInfo& first = *c.victims.front();
  return {c.violations, first.priority, sum, as_number(c.victims.size()), -pod_status(*first.pod).started.count()};
}

bool waits_for_victims(Filters& f, const std::string& nominated) {
  const NodeInfo* info = f.node_index.find(nominated);
  if (!info || !f.is_resolvable(f.node_index.slot_of(*info), f.check(f.node_index.slot_of(*info)))) return false;
  return std::any_of(info->pod_infos.begin(), info->pod_infos.end(),
                     [&](const PodInfo& t) { return t.priority < f.own.priority && t.pod->is_terminating(); });
}

}  // namespace

Preemption preempt(Filters& filters, const Cache& cache, const Attempt& failed, std::span<const Slot> slots,
                   const std::string& nominated, Outbox& out) {
  if (!filters.spec.preempts) return {{}, {}, "not eligible due to preemptionPolicy=Never."};
  if (waits_for_victims(filters, nominated))
    return {nominated, {}, "not eligible due to a terminating pod on the nominated node."};
  std::vector<Slot> helpful;
  for (std::size_t i = 0; i < slots.size(); ++i)
    if (filters.is_resolvable(slots[i], failed.examined[i].unfit)) helpful.push_back(slots[i]);
  const auto& priorities = filters.node_index.priorities;
  const bool any_lower = !helpful.empty() && !priorities.empty() && priorities.begin()->first < filters.own.priority;
  const auto offset = static_cast<std::size_t>(any_lower ? out.pick(helpful.size()) : 0);
  const std::size_t enough = std::max<std::size_t>(100, helpful.size() / 10);
  Attempt dry_run;
  Candidate best;
  for (std::size_t i = 0, found = 0; any_lower && i < helpful.size() && (found < enough || best.violations > 0); ++i) {
    Candidate c = select_victims(filters, cache, helpful[(offset + i) % helpful.size()]);
    if (c.unfit) dry_run.examined.push_back(examined(filters, c.slot, c.unfit, dry_run));
    if (!c.victims.empty() && (found++ == 0 || preemption_cost(c) < preemption_cost(best))) best = std::move(c);
  }
  if (best.victims.empty()) {
    std::map<std::string, std::int64_t> reasons = count_reasons(dry_run);
    reasons["Preemption is not helpful for scheduling"] = failed.nodes - as_number(helpful.size());
    reasons["No preemption victims found for incoming pod"] = as_number(helpful.size() - dry_run.examined.size());
    return {{}, {}, unavailable_message(failed.nodes, reasons)};
  }
  Preemption chosen{*filters.node_index.node_infos[best.slot].name};
  for (const PodInfo* victim : best.victims) chosen.victims.push_back(victim->pod);
  return chosen;
}

}  // namespace netsplit::kubernetes::scheduling
