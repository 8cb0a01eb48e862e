#include "core/protocols/kubernetes/controllers/resource_quotas.h"

namespace netsplit::kubernetes {

void QuotaController::Tally::add(const Stanza& pod, std::int64_t sign) {
  const Quota usage = quota_usage(pod.as<PodSpec>());
  for (const auto& [name, amount] : usage.amounts) used.amounts[name] += sign * amount;
}

void QuotaController::Tally::count(const Ref& pod, std::int64_t sign) {
  if (!pod || is_finished(*pod)) return;
  if (pod->is_terminating()) {
    // Count the pod for a second grace period, and no longer: pods on a lost node would keep their replacements out.
    const std::pair ends{pod->deletion + pod->grace, pod->uid};
    if (sign > 0)
      leaving.emplace(ends, pod->spec);
    else if (leaving.erase(ends) == 0)
      return;
  }
  add(pod->spec, sign);
}

void QuotaController::notice(const Change& change, Context& c) {
  const Key& key = change.object().key;
  if (key.kind == Kind::resource_quota) {
    if (c.cache.all(Kind::resource_quota, key.space).empty()) tallies.erase(key.space);
    return c.enqueue(key);
  }
  const auto at = key.kind == Kind::pod ? tallies.find(key.space) : tallies.end();
  if (at == tallies.end() ||
      (change.before->uid == change.after->uid && change.before->deletion == change.after->deletion &&
       is_finished(*change.before) == is_finished(*change.after)))
    return;
  at->second.count(change.before, -1);
  at->second.count(change.after, 1);
  for (const auto& [name, quota] : c.cache.all(Kind::resource_quota, key.space)) c.enqueue(name);
}

void QuotaController::sync(const Key& key, Context& c) {
  const Ref quota = c.cache.find(key);
  if (!quota) return;
  const auto [at, fresh] = tallies.try_emplace(key.space);
  Tally& tally = at->second;
  if (fresh) {
    tally.add({}, 0);  // so that `used` has every resource name
    for (const auto& [name, pod] : c.cache.all(Kind::pod, key.space)) tally.count(pod, 1);
  }
  for (; !tally.leaving.empty() && tally.leaving.begin()->first.first <= c.now();
       tally.leaving.erase(tally.leaving.begin()))
    tally.add(tally.leaving.begin()->second, -1);
  if (!tally.leaving.empty()) c.enqueue(key, tally.leaving.begin()->first.first - c.now());
  Quota used = tally.used;
  std::erase_if(used.amounts,
                [&](const auto& amount) { return !quota->spec.as<Quota>().amounts.contains(amount.first); });
  c.write_status(*quota, Stanza::of(std::move(used)));
}

}  // namespace netsplit::kubernetes
