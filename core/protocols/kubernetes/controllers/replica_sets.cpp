#include "core/protocols/kubernetes/controllers/replica_sets.h"

#include <algorithm>
#include <bit>

namespace netsplit::kubernetes {
namespace {

bool is_a_replica(const Ref& pod) {
  return pod->key.kind == Kind::pod && pod->owner.uid != 0 && pod->owner.kind == Kind::replica_set && is_active(*pod);
}

/// Ages are compared by their powers of two, so that pods of about the same age are deleted in a random order.
std::uint64_t magnitude_of(Duration age) {
  return static_cast<std::uint64_t>(
      std::bit_width(static_cast<std::uint64_t>(std::max(age, Duration::zero()).count())));
}

/// Lowest first: not yet scheduled, running or ready; on a crowded node; ready for less long; restarted more often; newer.
std::uint64_t deletion_rank(const ReplicaSetController::Replica& pod, std::size_t neighbours, Time now) {
  constexpr std::uint64_t kMost = (1u << 20) - 1;
  auto rank = static_cast<std::uint64_t>(pod.progress);
  rank = rank << 20 | (kMost - std::min<std::uint64_t>(neighbours, kMost));
  rank = rank << 8 | (pod.ready_since == kForever ? 0 : magnitude_of(now - pod.ready_since));
  rank = rank << 20 | (kMost - std::min(static_cast<std::uint64_t>(pod.restarts), kMost));
  return rank << 8 | magnitude_of(now - pod.created);
}

}  // namespace

void ReplicaSetController::notice(const Change& change, Context& c) {
  adoption.notice(change, c);
  enqueue_concerned(change, Kind::replica_set, c);
  if (const Ref& pod = change.before; is_a_replica(pod)) {
    Tally& tally = tallies[pod->owner.uid];
    tally.ready.erase({pod_status(*pod).ready_changed, pod->uid});
    const auto node = tally.on_node.find(pod->node);
    node->second.erase(pod->uid);
    if (node->second.empty()) tally.on_node.erase(node);
    if (--tally.active == 0) tallies.erase(pod->owner.uid);
  }
  if (const Ref& pod = change.after; is_a_replica(pod)) {
    Tally& tally = tallies[pod->owner.uid];
    const PodStatus& status = pod_status(*pod);
    ++tally.active;
    if (status.ready) tally.ready.emplace(status.ready_changed, pod->uid);
    tally.on_node[pod->node][pod->uid] = {progress_of(*pod), ready_since(*pod), most_restarts(*pod), pod->created,
                                          pod->key.name};
  }
}

void ReplicaSetController::sync(const Key& key, Context& c) {
  const Ref set = c.cache.find(key);
  if (!set || adoption.claim(*set, c)) return;
  const WorkloadSpec& spec = workload_spec(*set);
  WorkloadStatus status{.observed_generation = set->generation};
  if (const auto tally = tallies.find(set->uid); tally != tallies.end()) {
    const auto& ready = tally->second.ready;
    status.replicas = tally->second.active;
    status.available = status.ready = std::ssize(ready);
    auto at = ready.rbegin();
    for (; at != ready.rend() && !is_available_by(at->first, spec.min_ready, c.now()); ++at) --status.available;
    if (at != ready.rbegin()) c.enqueue(key, std::prev(at)->first + spec.min_ready - c.now());
  }
  const std::int64_t missing = set->is_terminating() ? 0 : set->replicas - status.replicas;
  if (missing > 0) c.write_slow_start(pod_creations(*set, spec.pod, std::min(missing, kBurstReplicas), c));
  if (missing < 0) delete_surplus(*set, std::min({-missing, status.replicas, kBurstReplicas}), c);
  c.write_status(*set, Stanza::of(std::move(status)));
}

void ReplicaSetController::delete_surplus(const Object& set, std::int64_t surplus, Context& c) const {
  using Nodes = decltype(Tally::on_node);
  // A pod's neighbours are the pods of all sets of the same Deployment. Their maps of nodes are merged in one pass.
  std::vector<std::pair<Nodes::const_iterator, Nodes::const_iterator>> related;
  for (const auto& [key, sibling] : c.cache.owned_by(set.owner.uid))
    if (const auto tally = tallies.find(sibling->uid); tally != tallies.end())
      related.emplace_back(tally->second.on_node.begin(), tally->second.on_node.end());
  struct Ranked {
    std::pair<std::uint64_t, std::uint64_t> rank;
    const std::pair<const Uid, Replica>* pod = nullptr;
    bool operator<(const Ranked& o) const { return rank < o.rank; }
  };
  std::vector<Ranked> first;  // a heap
  for (const auto& [node, pods] : tallies.at(set.uid).on_node) {
    std::size_t neighbours = 0;
    for (auto& [at, end] : related)
      for (int order = 0; at != end && (order = at->first.compare(node)) <= 0; ++at)
        if (order == 0) neighbours += at->second.size();
    for (const auto& pod : pods) {
      const Ranked ranked{{deletion_rank(pod.second, neighbours, c.now()), hash_of(pod.first)}, &pod};
      if (std::ssize(first) == surplus) {
        if (first.front() < ranked) continue;
        std::pop_heap(first.begin(), first.end());
        first.pop_back();
      }
      first.push_back(ranked);
      std::push_heap(first.begin(), first.end());
    }
  }
  std::sort_heap(first.begin(), first.end());
  for (const Ranked& ranked : first)
    c.write(pod_deletion({Kind::pod, set.key.space, ranked.pod->second.name}, ranked.pod->first));
}

}  // namespace netsplit::kubernetes
