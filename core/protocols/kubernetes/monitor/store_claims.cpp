// The claims that are judged by the changes of the store.
#include <algorithm>
#include <array>

#include "core/protocols/kubernetes/api_server/api_server.h"
#include "core/protocols/kubernetes/claims.h"
#include "core/protocols/kubernetes/controllers/controller_manager.h"
#include "core/protocols/kubernetes/monitor/monitor.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "core/protocols/kubernetes/objects/workloads.h"

namespace netsplit::kubernetes {
namespace {

bool has_template_of(const Object& set, const Object& deployment) {
  Labels labels = *workload_spec(set).pod.labels;
  labels.erase(std::string(kTemplateHashLabel));
  return workload_spec(set).pod.spec == workload_spec(deployment).pod.spec &&
         labels == *workload_spec(deployment).pod.labels;
}

/// If maxSurge and maxUnavailable are both 0, one pod may be unavailable (ResolveFenceposts).
std::int64_t least_available(const Object& deployment) {
  const UpdateStrategy& strategy = workload_spec(deployment).strategy;
  const std::int64_t room = strategy.max_unavailable.down(deployment.replicas);
  return deployment.replicas - (room == 0 && strategy.max_surge.up(deployment.replicas) == 0 ? 1 : room);
}

}  // namespace

std::span<const Label* const> StoreMonitor::claims() const {
  static constexpr std::array kClaims{&kBudgetKept, &kRolloutKeepsAvailable, &kNoSurplusPods};
  return {&kClaims[static_cast<std::size_t>(claim)], 1};
}

void StoreMonitor::observe(NodeId changed, const Role& role, Emitted events, Time, std::vector<Finding>& findings) {
  if (diverged) return;
  const auto ours = [&](const ConnectionConfig& c) { return !c.servers.empty() && servers.contains(c.servers[0]); };
  if (const auto* etcd = role.as<Etcd>(); etcd && servers.contains(changed)) {
    for (const Value& event : events)
      if (const auto* applied = event.as<ChangeApplied>(); applied && applied->change.revision == store.revision + 1)
        follow(*applied, findings);
    diverged = etcd->store.revision > store.revision ||
               etcd->store.digest != digests[static_cast<std::size_t>(etcd->store.revision)];
  } else if (const auto* server = role.as<ApiServer>(); server && ours(server->config.etcd)) {
    servers.insert(changed);
  } else if (const auto* manager = role.as<ControllerManager>(); manager && ours(manager->config.api)) {
    note_unconfirmed_writes(*manager, events);
  }
}

/// No cache is ahead of the store, so every decision so far about a workload with an unconfirmed write may have missed it.
void StoreMonitor::note_unconfirmed_writes(const ControllerManager& manager, Emitted events) {
  const WorkQueue& queue = claim == Claim::surplus ? manager.loops.replica_sets.queue : manager.loops.deployments.queue;
  const auto mark = [&](const Key& key) {
    if (const Ref workload = store.find(key)) tallies[workload->uid].uncertain_before = store.revision + 1;
  };
  const std::string_view controller =
      claim == Claim::surplus ? ReplicaSetController::kName : DeploymentController::kName;
  for (const Value& event : events)
    if (const auto* write = event.as<WriteUnconfirmed>(); write && write->controller == controller) mark(write->key);
  // Nothing fences a leader that has not yet noticed its successor.
  if (manager.election.incarnation != holder)
    for (const auto& work : queue.working) mark(work.first);
}

/// An unconfirmed write may take effect at any time, so a later decision that has not seen it is uncertain, too.
bool StoreMonitor::may_have_missed_write(Uid workload, const ChangeApplied& applied) {
  Revision& uncertain_before = tallies[workload].uncertain_before;
  if (applied.purpose.as_of >= std::max(uncertain_before, lease_changed_at)) return false;
  uncertain_before = applied.change.revision;
  return true;
}

void StoreMonitor::report(bool missed_write, std::string why, std::vector<Finding>& findings) {
  inconclusive = inconclusive || missed_write;
  if (!missed_write) findings.push_back({claims().front(), std::move(why)});
}

void StoreMonitor::follow(const ChangeApplied& applied, std::vector<Finding>& findings) {
  const Change& change = applied.change;
  const Object& object = change.object();
  const Kind kind = object.key.kind;
  store.revision = change.revision;
  digests.push_back(digests.back() + digest_of(change.after) - digest_of(change.before));
  if (kind == Kind::lease && object.key.name == "kube-controller-manager") {
    const std::uint64_t incarnation = change.after->spec.as<LeaseSpec>().incarnation;
    // The very first holder has no predecessor.
    if (std::exchange(holder, incarnation) != incarnation)
      lease_changed_at = change.before || lease_changed_at > 0 ? change.revision : 0;
  }
  const bool budgets = claim == Claim::budgets;
  if (budgets ? kind == Kind::pod || kind == Kind::disruption_budget
              : kind == Kind::replica_set || kind == Kind::deployment)
    store.put(object.key, change.after);
  else if (kind != Kind::pod)
    return;
  if (kind == Kind::pod) {
    budgets ? check_budgets(applied, findings) : count_pod(applied, findings);
  } else if (!change.after) {
    tallies.erase(object.uid);
    losses.erase(object.uid);
  } else if (budgets && applied.purpose.verb == Verb::update_status) {
    std::erase_if(losses[object.uid], [&](Revision loss) { return loss <= applied.purpose.as_of; });
  } else if (!budgets && object.generation != change.before->generation) {
    tallies[object.uid].changed_externally = change.revision;
    if (claim == Claim::rollouts && kind == Kind::replica_set) check_rollout(applied, findings);
  }
}

void StoreMonitor::count_pod(const ChangeApplied& applied, std::vector<Finding>& findings) {
  const Change& change = applied.change;
  const auto count = [&](const Ref& pod, std::int64_t sign) {
    const auto at = tallies.find(pod->owner.uid);
    if (at == tallies.end() || !is_active(*pod)) return;
    Tally& tally = at->second;
    tally.active += sign;
    tally.healthy += is_healthy(*pod) ? sign : 0;
    tally.most_healthy = std::max(tally.most_healthy, tally.healthy);
    if (change.before && change.after && change.before->owner != change.after->owner)
      tally.changed_externally = change.revision;
  };
  count(change.before, -1);
  count(change.after, 1);
  const auto own = tallies.find(change.after->owner.uid);
  if (claim != Claim::surplus || change.before || own == tallies.end()) return;
  const bool missed_write = may_have_missed_write(own->first, applied);
  const Ref set = store.find(change.after->owner_key());
  if (own->second.changed_externally <= applied.purpose.as_of && own->second.active > set->replicas)
    report(missed_write,
           set->key.text() + " wants " + std::to_string(set->replicas) + " pods, and " + change.after->key.name +
               " makes " + std::to_string(own->second.active),
           findings);
}

void StoreMonitor::check_budgets(const ChangeApplied& applied, std::vector<Finding>& findings) {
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

/// Pods that fail by themselves are not the rollout's fault, so the new ReplicaSet counts with its peak of healthy pods.
void StoreMonitor::check_rollout(const ChangeApplied& applied, std::vector<Finding>& findings) {
  const Object& lowered = *applied.change.after;
  const Ref deployment = store.find(lowered.owner_key());
  if (!deployment || deployment->uid != lowered.owner.uid) return;
  if (applied.purpose.as_of == 0)
    tallies[deployment->uid].changed_externally = applied.change.revision;  // scaled by a user
  const bool missed_write = may_have_missed_write(deployment->uid, applied);
  if (lowered.replicas >= applied.change.before->replicas ||
      tallies[deployment->uid].changed_externally > applied.purpose.as_of || has_template_of(lowered, *deployment) ||
      workload_spec(*deployment).strategy.type != UpdateStrategy::Type::rolling_update ||
      workload_spec(*deployment).strategy.paused ||
      workload_spec(*applied.change.before).desired_replicas != deployment->replicas)
    return;
  std::int64_t left = 0;
  for (const auto& [key, set] : store.all(Kind::replica_set, deployment->key.space)) {
    if (set->owner.uid != deployment->uid) continue;
    if (set->replicas > 0 && workload_spec(*set).desired_replicas != deployment->replicas)
      return;  // The Deployment is being scaled.
    left += has_template_of(*set, *deployment) ? tallies[set->uid].most_healthy : set->replicas;
  }
  if (left < least_available(*deployment))
    report(missed_write,
           "scaling down " + lowered.key.name + " leaves at most " + std::to_string(left) + " available pods, and " +
               deployment->key.text() + " has to keep " + std::to_string(least_available(*deployment)),
           findings);
}

}  // namespace netsplit::kubernetes
