#include "core/protocols/kubernetes/controllers/disruption.h"

#include <algorithm>

#include "core/protocols/kubernetes/objects/workloads.h"

namespace netsplit::kubernetes {
namespace {

constexpr Duration kDeletionTimeout = 2min;

struct ExpectedPods {
  std::int64_t pods = 0;
  std::string error;
};

/// The replicas of all owners of a budget's pods. A Deployment stands for its ReplicaSets, so that a surge adds nothing.
ExpectedPods scale_of_owners(const DisruptionController::Tally& tally, const std::string& space, const Cache& cache) {
  std::map<Uid, std::int64_t> scales;
  for (const auto& [uid, owned] : tally.owners) {
    if (uid == 0) continue;
    const Key key{owned.owner.kind, space, owned.owner.name};
    if (!is_scalable(key.kind)) return {.error = key.text() + " does not implement the scale subresource"};
    Ref owner = cache.find(key);
    if (owner->uid != uid) return {.error = "found no controllers for the pods of " + key.text()};
    if (const Ref above = cache.find(owner->owner_key());
        above && above->key.kind == Kind::deployment && above->uid == owner->owner.uid)
      owner = above;
    scales[owner->uid] = owner->replicas;
  }
  ExpectedPods expected;
  for (const auto& [uid, replicas] : scales) expected.pods += replicas;
  return expected;
}

/// A pod whose eviction was granted does not count as healthy, even before the cache shows its deletion.
void keep_disrupted(const Object& budget, BudgetStatus& status, Context& c) {
  for (const auto& [name, evicted] : budget.status.as<BudgetStatus>().disrupted) {
    const Ref pod = c.cache.find({Kind::pod, budget.key.space, name});
    if (!pod || pod->is_terminating() || !budget.spec.as<BudgetSpec>().covers(*pod)) continue;
    if (evicted + kDeletionTimeout <= c.now()) {
      c.record(pod->key, true, "NotDeleted",
               "Pod was expected by PDB " + budget.key.space + '/' + budget.key.name + " to be deleted but it wasn't");
      continue;
    }
    status.disrupted.emplace(name, evicted);
    if (is_healthy(*pod)) --status.current_healthy;
    c.enqueue(budget.key, evicted + kDeletionTimeout - c.now());
  }
}

}  // namespace

bool DisruptionController::Tally::count(const Ref& pod, std::int64_t sign) {
  if (!pod || !spec.as<BudgetSpec>().covers(*pod)) return false;
  pods += sign;
  healthy += is_healthy(*pod) ? sign : 0;
  Owned& owned = owners.try_emplace(pod->owner.uid, Owned{pod->owner}).first->second;
  owned.pods += sign;
  if (owned.pods == 0) owners.erase(pod->owner.uid);
  return true;
}

void DisruptionController::notice(const Change& change, Context& c) {
  const Object& before = *change.before;
  const Object& after = *change.after;
  const Key& key = change.object().key;
  if (key.kind == Kind::disruption_budget) {
    if (!change.after || before.spec != after.spec) tallies.erase(key);
    return c.enqueue(key);
  }
  if (tallies.empty()) return;
  const bool of_pod = key.kind == Kind::pod && (before.uid != after.uid || is_healthy(before) != is_healthy(after) ||
                                                before.deletion != after.deletion || before.owner != after.owner ||
                                                before.labels != after.labels);
  if (!of_pod && before.replicas == after.replicas) return;
  for (auto at = tallies.lower_bound({Kind::disruption_budget, key.space, {}});
       at != tallies.end() && at->first.space == key.space; ++at) {
    const bool had = of_pod && at->second.count(change.before, -1);
    const bool has = of_pod && at->second.count(change.after, 1);
    if (had || has || !of_pod) c.enqueue(at->first);
  }
}

void DisruptionController::sync(const Key& key, Context& c) {
  const Ref budget = c.cache.find(key);
  if (!budget) return;
  const auto [at, fresh] = tallies.try_emplace(key, Tally{budget->spec});
  Tally& tally = at->second;
  if (fresh)
    for (const auto& [name, pod] : c.cache.all(Kind::pod, key.space)) tally.count(pod, 1);
  const BudgetSpec& spec = budget->spec.as<BudgetSpec>();
  const bool by_scale = spec.max_unavailable || (spec.min_available && spec.min_available->percent);
  const ExpectedPods expected =
      by_scale ? scale_of_owners(tally, key.space, c.cache) : ExpectedPods{spec.min_available ? tally.pods : 0};
  const std::string last_reason = std::exchange(tally.event_reason, {});
  const auto record_once = [&](bool warning, const char* reason, std::string message) {
    tally.event_reason = reason;
    if (reason != last_reason) c.record(key, warning, reason, std::move(message));
  };
  if (!expected.error.empty()) {
    record_once(true, "CalculateExpectedPodCountFailed",
                "Failed to calculate the number of expected pods: " + expected.error);
    BudgetStatus closed = budget->status.as<BudgetStatus>();
    closed.allowed = 0;
    return c.write_status(*budget, Stanza::of(std::move(closed)));
  }
  if (tally.pods == 0) record_once(false, "NoPods", "No matching pods found");
  if (by_scale && tally.owners.contains(0))
    record_once(true, "UnmanagedPods", "Pods selected by this PodDisruptionBudget were found to be unmanaged");
  BudgetStatus status{
      .observed_generation = budget->generation, .expected = expected.pods, .current_healthy = tally.healthy};
  // Both percentages are rounded up.
  if (spec.max_unavailable)
    status.desired_healthy = std::max<std::int64_t>(0, expected.pods - spec.max_unavailable->up(expected.pods));
  else if (spec.min_available)
    status.desired_healthy = spec.min_available->up(expected.pods);
  keep_disrupted(*budget, status, c);
  if (expected.pods > 0) status.allowed = std::max<std::int64_t>(0, status.current_healthy - status.desired_healthy);
  c.write_status(*budget, Stanza::of(std::move(status)));
}

}  // namespace netsplit::kubernetes
