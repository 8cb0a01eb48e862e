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

/// With neither surge nor room, one pod may go (ResolveFenceposts).
std::int64_t least_available(const Object& deployment) {
  const UpdateStrategy& strategy = workload_spec(deployment).strategy;
  const std::int64_t room = strategy.max_unavailable.down(deployment.replicas);
  return deployment.replicas - (room == 0 && strategy.max_surge.up(deployment.replicas) == 0 ? 1 : room);
}

}  // namespace

std::span<const Label* const> StoreMonitor::claims() const {
  static constexpr std::array kClaims{&kBudgetKept, &kRolloutKeepsAvailable, &kNoSurplusPods};
  return {&kClaims[static_cast<std::size_t>(about)], 1};
}

void StoreMonitor::observe(NodeId changed, const Role& role, Time, std::vector<Finding>& findings) {
  if (diverged) return;
  const auto ours = [&](const ConnectionConfig& c) { return !c.servers.empty() && servers.contains(c.servers[0]); };
  if (const auto* etcd = role.as<Etcd>(); etcd && servers.contains(changed)) {
    for (const Etcd::Applied& applied : etcd->latest)
      if (applied.change.revision == store.revision + 1) follow(applied, findings);
    diverged = etcd->store.revision > store.revision ||
               etcd->store.digest != digests[static_cast<std::size_t>(etcd->store.revision)];
  } else if (const auto* server = role.as<ApiServer>(); server && ours(server->config.etcd)) {
    servers.insert(changed);
  } else if (const auto* manager = role.as<ControllerManager>(); manager && ours(manager->config.api)) {
    see_doubts(*manager);
  }
}

/// No cache is ahead of the store. So all that has been decided about such a workload until now is in doubt.
void StoreMonitor::see_doubts(const ControllerManager& manager) {
  const WorkQueue& queue = about == About::surplus ? manager.loops.replica_sets.queue : manager.loops.deployments.queue;
  const auto doubt = [&](const Key& key) {
    if (const Ref workload = store.find(key)) tallies[workload->uid].doubt = store.revision + 1;
  };
  for (const Key& key : queue.doubted) doubt(key);
  // Nothing fences a leader that has not yet noticed its successor.
  if (manager.election.life != holder)
    for (const auto& work : queue.working) doubt(work.first);
}

/// Such a write may land at any time. So whoever has decided without seeing it is in doubt, too.
bool StoreMonitor::is_in_doubt(Uid workload, const Etcd::Applied& applied) {
  Revision& doubt = tallies[workload].doubt;
  if (applied.purpose.as_of >= std::max(doubt, handover)) return false;
  doubt = applied.change.revision;
  return true;
}

void StoreMonitor::blame(bool in_doubt, std::string why, std::vector<Finding>& findings) {
  excused = excused || in_doubt;
  if (!in_doubt) findings.push_back({claims().front(), std::move(why)});
}

void StoreMonitor::follow(const Etcd::Applied& applied, std::vector<Finding>& findings) {
  const Change& change = applied.change;
  const Object& object = change.object();
  const Kind kind = object.key.kind;
  store.revision = change.revision;
  digests.push_back(digests.back() + digest_of(change.after) - digest_of(change.before));
  if (kind == Kind::lease && object.key.name == "kube-controller-manager") {
    const std::uint64_t life = change.after->spec.as<LeaseSpec>().life;
    // The first holder of all has no predecessor.
    if (std::exchange(holder, life) != life) handover = change.before || handover > 0 ? change.revision : 0;
  }
  const bool budgets = about == About::budgets;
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
    tallies[object.uid].disturbed = change.revision;
    if (about == About::rollouts && kind == Kind::replica_set) check_rollout(applied, findings);
  }
}

void StoreMonitor::count_pod(const Etcd::Applied& applied, std::vector<Finding>& findings) {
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
  if (about != About::surplus || change.before || own == tallies.end()) return;
  const bool in_doubt = is_in_doubt(own->first, applied);
  const Ref set = store.find(change.after->owner_key());
  if (own->second.disturbed <= applied.purpose.as_of && own->second.active > set->replicas)
    blame(in_doubt,
          set->key.text() + " wants " + std::to_string(set->replicas) + " pods, and " + change.after->key.name +
              " makes " + std::to_string(own->second.active),
          findings);
}

void StoreMonitor::check_budgets(const Etcd::Applied& applied, std::vector<Finding>& findings) {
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
void StoreMonitor::check_rollout(const Etcd::Applied& applied, std::vector<Finding>& findings) {
  const Object& lowered = *applied.change.after;
  const Ref deployment = store.find(lowered.owner_key());
  if (!deployment || deployment->uid != lowered.owner.uid) return;
  if (applied.purpose.as_of == 0) tallies[deployment->uid].disturbed = applied.change.revision;  // by hand
  const bool in_doubt = is_in_doubt(deployment->uid, applied);
  if (lowered.replicas >= applied.change.before->replicas ||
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
    blame(in_doubt,
          "scaling down " + lowered.key.name + " leaves at most " + std::to_string(left) + " available pods, and " +
              deployment->key.text() + " has to keep " + std::to_string(least_available(*deployment)),
          findings);
}

}  // namespace netsplit::kubernetes
