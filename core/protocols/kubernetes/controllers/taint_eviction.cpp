#include "core/protocols/kubernetes/controllers/taint_eviction.h"

#include <algorithm>

#include "core/protocols/kubernetes/objects/cluster_objects.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kTaintEvicts{"taint evicts"};

std::vector<Taint> no_execute_taints(const Object& node) {
  std::vector<Taint> taints = node_spec(node).taints;
  std::erase_if(taints, [](const Taint& taint) { return taint.effect != Taint::Effect::no_execute; });
  return taints;
}

/// Of several tolerations of one taint, the first counts.
Duration tolerated_for(const Object& pod, const std::vector<Taint>& taints) {
  const std::vector<Toleration>& tolerations = pod_spec(pod).placement.tolerations;
  Duration shortest = kForever;
  for (const Taint& taint : taints) {
    const auto used =
        std::find_if(tolerations.begin(), tolerations.end(), [&](const Toleration& t) { return t.tolerates(taint); });
    if (used == tolerations.end()) return Duration::zero();
    shortest = std::clamp(used->lasts.value_or(kForever), Duration::zero(), shortest);
  }
  return shortest;
}

}  // namespace

void TaintEvictionController::notice(const Change& change, Context& c) {
  const Object& object = change.object();
  if (object.key.kind == Kind::node && no_execute_taints(*change.before) != no_execute_taints(*change.after))
    c.enqueue(object.key);
  if (object.key.kind == Kind::pod && change.before->node != change.after->node && tainted.contains(object.node))
    c.enqueue({Kind::node, {}, object.node});
}

void TaintEvictionController::sync(const Key& key, Context& c) {
  const std::vector<Taint> taints = no_execute_taints(*c.cache.find(key));
  const std::map<Uid, Eviction> planned = std::exchange(tainted[key.name], {});
  const Time now = c.out.elapsed();
  std::uint64_t begun = 0;
  for (const auto& [name, pod] : c.cache.on_node(key.name)) {
    if (pod->is_terminating()) continue;
    const Duration lasts = tolerated_for(*pod, taints);
    const auto known = planned.find(pod->uid);
    if (lasts == kForever) {
      if (known != planned.end())
        c.record(name, false, "TaintManagerEviction", "Cancelling deletion of Pod " + name.space + '/' + name.name);
      continue;
    }
    // A further taint that is tolerated for a while doesn't move the eviction time.
    Eviction& eviction = tainted[key.name][pod->uid] = known == planned.end() ? Eviction{now + lasts} : known->second;
    if (lasts > Duration::zero() && eviction.due > now) {
      c.enqueue(key, eviction.due - now);
      continue;
    }
    c.write(patch(Verb::remove, *pod));
    if (std::exchange(eviction.begun, true)) continue;
    ++begun;
    c.record(name, false, "TaintManagerEviction", "Marking for deletion Pod " + name.space + '/' + name.name);
  }
  if (taints.empty()) tainted.erase(key.name);
  if (begun > 0) c.out.note(kTaintEvicts, begun);
  evicted += as_number(begun);
}

}  // namespace netsplit::kubernetes
