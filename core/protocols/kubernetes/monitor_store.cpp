// The claims that are judged by the changes of the store.
#include <algorithm>

#include "core/protocols/kubernetes/claims.h"
#include "core/protocols/kubernetes/monitor.h"
#include "core/protocols/kubernetes/policies.h"
#include "core/protocols/kubernetes/workloads.h"

namespace netsplit::kubernetes {
namespace {

bool has_template_of(const Object& set, const Object& deployment) {
  Labels labels = *workload_spec(set).pod.labels;
  labels.erase(std::string(kTemplateHashLabel));
  return workload_spec(set).pod.spec == workload_spec(deployment).pod.spec &&
         labels == *workload_spec(deployment).pod.labels;
}

/// With neither surge nor room, one pod may go (ResolveFenceposts).
std::int64_t least_available(const Object& deployment) {
  const UpdateStrategy& strategy = workload_spec(deployment).strategy;
  const std::int64_t room = strategy.max_unavailable.down(deployment.replicas);
  return deployment.replicas - (room == 0 && strategy.max_surge.up(deployment.replicas) == 0 ? 1 : room);
}

}  // namespace

void ClusterMonitor::follow(const Etcd::Applied& applied, std::vector<Finding>& findings) {
  const Change& change = applied.change;
  const Object& object = change.object();
  store.put(object.key, change.after);
  store.revision = change.revision;
  ledger.enter(change);
  if (const Revision seen = applied.purpose.precondition; seen != 0 && change.before && seen != change.before->revision)
    findings.push_back({&kNoLostUpdate, object.key.text() + " was overwritten at revision " +
                                            std::to_string(change.before->revision) +
                                            " by somebody who had read revision " + std::to_string(seen)});
  if (object.key.kind == Kind::pod) {
    count_pod(applied, findings);
    check_budgets(applied, findings);
  } else if (!change.after) {
    tallies.erase(object.uid);
    losses.erase(object.uid);
  } else if (object.key.kind == Kind::disruption_budget && applied.purpose.verb == Verb::update_status) {
    std::erase_if(losses[object.uid], [&](Revision loss) { return loss <= applied.purpose.as_of; });
  } else if (object.key.kind == Kind::replica_set || object.key.kind == Kind::deployment) {
    if (object.generation != change.before->generation) tallies[object.uid].disturbed = change.revision;
    if (object.key.kind == Kind::replica_set && object.replicas < change.before->replicas)
      check_rollout(applied, findings);
  }
}

void ClusterMonitor::count_pod(const Etcd::Applied& applied, std::vector<Finding>& findings) {
  const Change& change = applied.change;
  const auto count = [&](const Ref& pod, std::int64_t sign) {
    const auto at = tallies.find(pod->owner.uid);
    if (at == tallies.end() || !is_active(*pod)) return;
    Tally& tally = at->second;
    tally.active += sign;
    tally.healthy += is_healthy(*pod) ? sign : 0;
    tally.most_healthy = std::max(tally.most_healthy, tally.healthy);
    if (change.before && change.after && change.before->owner != change.after->owner) tally.disturbed = change.revision;
  };
  count(change.before, -1);
  count(change.after, 1);
  const auto own = tallies.find(change.after->owner.uid);
  if (change.before || in_doubt || own == tallies.end() || own->second.disturbed > applied.purpose.as_of) return;
  const Ref set = store.find(change.after->owner_key());
  if (own->second.active > set->replicas)
    findings.push_back({&kNoSurplusPods, set->key.text() + " wants " + std::to_string(set->replicas) + " pods, and " +
                                             change.after->key.name + " makes " + std::to_string(own->second.active)});
}

void ClusterMonitor::check_budgets(const Etcd::Applied& applied, std::vector<Finding>& findings) {
  const Change& change = applied.change;
  if (!change.before || !is_healthy(*change.before)) return;
  const Cache::Range pods = store.all(Kind::pod, change.before->key.space);
  for (const auto& [key, budget] : store.all(Kind::disruption_budget, change.before->key.space)) {
    const BudgetSpec& spec = budget->spec.as<BudgetSpec>();
    const auto counts = [&](const Ref& pod) { return pod && is_healthy(*pod) && spec.covers(*pod); };
    if (!counts(change.before) || counts(change.after)) continue;
    if (applied.purpose.verb != Verb::evict) {
      losses[budget->uid].push_back(change.revision);
      continue;
    }
    const std::int64_t healthy =
        std::count_if(pods.begin(), pods.end(), [&](const auto& pod) { return counts(pod.second); });
    const std::int64_t desired = budget->status.as<BudgetStatus>().desired_healthy;
    if (healthy + as_number(losses[budget->uid].size()) < desired)
      findings.push_back({&kBudgetKept, "the eviction of " + change.before->key.name + " leaves " +
                                            std::to_string(healthy) + " healthy pods, and the budget " + key.name +
                                            " asks for " + std::to_string(desired)});
  }
}

/// Pods that fail by themselves are not the rollout's fault, so the new ReplicaSet counts with the most that it has had.
void ClusterMonitor::check_rollout(const Etcd::Applied& applied, std::vector<Finding>& findings) {
  const Object& lowered = *applied.change.after;
  const Ref deployment = store.find(lowered.owner_key());
  if (in_doubt || !deployment || deployment->uid != lowered.owner.uid ||
      tallies[deployment->uid].disturbed > applied.purpose.as_of || has_template_of(lowered, *deployment) ||
      workload_spec(*deployment).strategy.type != UpdateStrategy::Type::rolling_update ||
      workload_spec(*deployment).strategy.paused ||
      workload_spec(*applied.change.before).desired_replicas != deployment->replicas)
    return;
  std::int64_t left = 0;
  for (const auto& [key, set] : store.all(Kind::replica_set, deployment->key.space)) {
    if (set->owner.uid != deployment->uid) continue;
    if (set->replicas > 0 && workload_spec(*set).desired_replicas != deployment->replicas)
      return;  // It is being scaled.
    left += has_template_of(*set, *deployment) ? tallies[set->uid].most_healthy : set->replicas;
  }
  if (left < least_available(*deployment))
    findings.push_back({&kRolloutKeepsAvailable, "scaling down " + lowered.key.name + " leaves at most " +
                                                     std::to_string(left) + " available pods, and " +
                                                     deployment->key.text() + " has to keep " +
                                                     std::to_string(least_available(*deployment))});
}

}  // namespace netsplit::kubernetes
