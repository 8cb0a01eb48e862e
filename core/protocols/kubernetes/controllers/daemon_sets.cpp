#include "core/protocols/kubernetes/controllers/daemon_sets.h"

#include <algorithm>
#include <array>

#include "core/protocols/kubernetes/client/backoff.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"

namespace netsplit::kubernetes {
namespace {

using DaemonLayout = DaemonSetController::Layout;
using DaemonSlot = DaemonSetController::Slot;
using Daemon = DaemonSetController::Daemon;

constexpr std::size_t kDaemonBurst = 250;
constexpr Duration kLongestDaemonBackOff = 15min;

Stanza with_daemon_tolerations(PodSpec spec) {
  const auto tolerate = [&](std::string_view key, Taint::Effect effect) {
    std::erase_if(spec.placement.tolerations,
                  [&](const Toleration& t) { return t.key == key && t.exists && t.effect == effect; });
    spec.placement.tolerations.push_back({std::string(key), true, {}, effect, {}});
  };
  for (const std::string_view key : {kNotReadyTaint, kUnreachableTaint}) tolerate(key, Taint::Effect::no_execute);
  constexpr std::array<std::string_view, 4> kConditions{"node.kubernetes.io/disk-pressure", kMemoryPressureTaint,
                                                        "node.kubernetes.io/pid-pressure", kUnschedulableTaint};
  for (const std::string_view key : kConditions) tolerate(key, Taint::Effect::no_schedule);
  return Stanza::of(std::move(spec));
}

void forget_if_empty(DaemonLayout& layout, const std::string& node) {
  const DaemonSlot& slot = layout.slots[node];
  if (!slot.exists && slot.pods.empty()) layout.slots.erase(node);
}

/// `node` is empty if the Node was deleted.
void lay_out_node(DaemonLayout& layout, const std::string& name, const Ref& node) {
  const PodSpec& spec = layout.pod.spec.as<PodSpec>();
  DaemonSlot& slot = layout.slots[name];
  slot.exists = static_cast<bool>(node);
  slot.should_run = slot.may_stay =
      node && (spec.node_name.empty() || spec.node_name == name) && spec.placement.selects(*node);
  for (const Taint& taint : node_spec(*node).taints) {
    if (taint.effect == Taint::Effect::prefer_no_schedule || spec.placement.tolerates(taint)) continue;
    slot.should_run = false;
    if (taint.effect == Taint::Effect::no_execute) slot.may_stay = false;
  }
  forget_if_empty(layout, name);
}

void lay_out_pod(DaemonLayout& layout, const Ref& pod, bool there) {
  const std::string& node = pod->node.empty() ? pod_spec(*pod).placement.only_node : pod->node;
  if (node.empty()) return;
  std::vector<Daemon>& pods = layout.slots[node].pods;
  std::erase_if(pods, [&](const Daemon& d) { return d.pod->uid == pod->uid; });
  if (!there) return forget_if_empty(layout, node);
  const auto later = std::find_if(pods.begin(), pods.end(), [&](const Daemon& d) {
    return std::pair(pod->node.empty(), pod->uid) < std::pair(d.pod->node.empty(), d.pod->uid);
  });
  pods.insert(later, {pod, ready_since(*pod), label_value(*pod, kRevisionHashLabel) == layout.hash,
                      pod->is_terminating(), is_finished(*pod)});
}

DaemonLayout layout_of(const Object& set, const Cache& cache) {
  DaemonLayout layout{set.uid, set.generation, revision_hash(set)};
  layout.pod = with_label(workload_spec(set).pod, kRevisionHashLabel, layout.hash);
  layout.pod.spec = with_daemon_tolerations(layout.pod.spec.as<PodSpec>());
  for (const auto& [key, node] : cache.all(Kind::node)) lay_out_node(layout, key.name, node);
  for (const Ref& pod : children_of(set, Kind::pod, cache)) lay_out_pod(layout, pod, true);
  return layout;
}

/// One sync of one DaemonSet.
class DaemonSync {
 public:
  DaemonSync(const Object& set, DaemonLayout& layout, Context& c)
      : set_(set),
        spec_(workload_spec(set)),
        layout_(layout),
        c_(c),
        rolls_(spec_.strategy.type == UpdateStrategy::Type::rolling_update),
        surges_(rolls_ && spec_.strategy.max_surge.value > 0) {}

  void run() {
    WorkloadStatus status{.observed_generation = set_.generation};
    for (auto& [node, slot] : layout_.slots) {
      count(slot, status);
      if (!set_.is_terminating()) manage(node, slot);
    }
    if (soonest_ != kForever) c_.enqueue(set_.key, soonest_ + spec_.min_ready - c_.now());
    if (!set_.is_terminating()) {
      if (rolls_ && outdated_ && nodes_needing_pod_.empty() && to_delete_.empty()) roll(status.desired);
      write();
    }
    c_.write_status(set_, Stanza::of(std::move(status)));
  }

 private:
  bool is_available(const Daemon& d) const { return is_available_by(d.ready_since, spec_.min_ready, c_.now()); }

  void count(const DaemonSlot& slot, WorkloadStatus& status) {
    for (const Daemon& d : slot.pods) {
      outdated_ = outdated_ || !d.updated;
      if (!is_available(d)) soonest_ = std::min(soonest_, d.ready_since);
    }
    if (!slot.should_run) return;
    ++status.desired;
    if (slot.pods.empty()) return;
    ++status.replicas;
    if (slot.pods[0].ready_since != kForever) ++status.ready;
    if (is_available(slot.pods[0])) ++status.available;
    if (slot.pods[0].updated) ++status.updated;
  }

  /// Deletes a finished pod, with a back-off. Otherwise a kubelet that rejects the pod would get new ones in an endless loop.
  void remove_finished(const std::string& node, DaemonSlot& slot, const Daemon& d) {
    if (to_delete_.size() >= kDaemonBurst) return;
    if (pod_status(*d.pod).phase == PodStatus::Phase::failed) {
      const Duration since = c_.out.elapsed() - slot.last_failure;
      if (since > 2 * kLongestDaemonBackOff) slot.failures = 0;
      const Duration pause =
          slot.failures == 0 ? Duration{} : exponential_backoff(1s, slot.failures - 1, kLongestDaemonBackOff);
      if (since < pause) return c_.enqueue(set_.key, pause - since);
      ++slot.failures;
      slot.last_failure = c_.out.elapsed();
      c_.record(set_.key, true, "FailedDaemonPod",
                "Found failed daemon pod " + set_.key.space + '/' + d.pod->key.name + " on node " + node +
                    ", will try to kill it");
    }
    to_delete_.push_back(d.pod);
  }

  /// Keeps one pod on the node, or an old and a new one during a surge.
  void manage(const std::string& node, DaemonSlot& slot) {
    const Daemon* kept_new = nullptr;
    const Daemon* kept_old = nullptr;
    bool occupied = !surges_ && !slot.pods.empty();
    for (const Daemon& d : slot.pods) {
      // The pod collector deletes pods that are bound to a deleted node.
      if (d.terminating || (!slot.exists && !d.pod->node.empty())) continue;
      occupied = true;
      const Daemon*& kept = surges_ && !d.updated ? kept_old : kept_new;
      if (slot.may_stay && d.finished)
        remove_finished(node, slot, d);
      else if (!slot.may_stay || kept)
        to_delete_.push_back(d.pod);
      else
        kept = &d;
    }
    if (slot.should_run && !occupied) nodes_needing_pod_.push_back(&node);
    if (kept_new && kept_old && (kept_old->ready_since == kForever || is_available(*kept_new)))
      to_delete_.push_back(kept_old->pod);
  }

  /// An old pod that is not available is replaced at once, and others as far as the limit allows.
  void roll(std::int64_t desired) {
    std::int64_t room = surges_ ? spec_.strategy.max_surge.up(desired)
                                : std::max<std::int64_t>(1, spec_.strategy.max_unavailable.up(desired));
    const auto replace = [&](const std::string& node, const Daemon& old) {
      if (surges_)
        nodes_needing_pod_.push_back(&node);
      else
        to_delete_.push_back(old.pod);
    };
    std::vector<std::pair<const std::string*, const Daemon*>> candidates;
    for (const auto& [node, slot] : layout_.slots) {
      if (!slot.should_run && slot.pods.empty()) continue;
      const Daemon* only = nullptr;
      std::size_t live = 0;
      for (const Daemon& d : slot.pods)
        if (!d.terminating && live++ == 0) only = &d;
      const bool available = live == 1 && is_available(*only);
      if (surges_ ? live > 1 : !available) --room;
      if (live != 1 || only->updated || (surges_ && !slot.should_run)) continue;
      if (!available)
        replace(node, *only);
      else if (std::ssize(candidates) < room)
        candidates.emplace_back(&node, only);
    }
    for (const auto& [node, old] : candidates)
      if (room-- > 0) replace(*node, *old);
  }

  void write() {
    nodes_needing_pod_.resize(std::min(nodes_needing_pod_.size(), kDaemonBurst));
    to_delete_.resize(std::min(to_delete_.size(), kDaemonBurst));
    for (const Ref& pod : to_delete_) c_.write(pod_deletion(pod->key, pod->uid));
    std::vector<Write> creations = pod_creations(set_, layout_.pod, std::ssize(nodes_needing_pod_), c_);
    for (std::size_t i = 0; i < creations.size(); ++i) {
      Object pod = *creations[i].request.object;
      PodSpec spec = pod_spec(pod);
      spec.placement.required_nodes.clear();
      spec.placement.only_node = *nodes_needing_pod_[i];
      pod.spec = Stanza::of(std::move(spec));
      creations[i].request.object = Ref(std::move(pod));
    }
    c_.write_slow_start(std::move(creations));
    // Finding the live revisions visits every pod, so do it only when the history is too long.
    if (std::ssize(children_of(set_, Kind::controller_revision, c_.cache)) <= spec_.strategy.history_limit + 1) return;
    std::set<std::string> live{set_.key.name + '-' + layout_.hash};
    std::string_view last;
    for (const auto& [node, slot] : layout_.slots)
      for (const Daemon& d : slot.pods) {
        const std::string_view hash = d.updated ? last : label_value(*d.pod, kRevisionHashLabel);
        if (std::exchange(last, hash) != hash) live.insert(set_.key.name + '-' + std::string(hash));
      }
    truncate_history(set_, live, c_);
  }

  const Object& set_;
  const WorkloadSpec& spec_;
  DaemonLayout& layout_;
  Context& c_;
  bool rolls_;
  bool surges_;
  bool outdated_ = false;
  Time soonest_ = kForever;  ///< When the next pod to become available turned ready.
  std::vector<const std::string*> nodes_needing_pod_;
  std::vector<Ref> to_delete_;
};

}  // namespace

void DaemonSetController::notice(const Change& change, Context& c) {
  adoption.notice(change, c);
  enqueue_concerned(change, Kind::daemon_set, c);
  const Object& o = change.object();
  if (o.key.kind == Kind::daemon_set && !change.after) layouts.erase(o.key);
  if (o.key.kind == Kind::node) {
    if (change.before && change.after && change.before->labels == o.labels && change.before->spec == o.spec) return;
    for (auto& [key, layout] : layouts) {
      lay_out_node(layout, o.key.name, change.after);
      c.enqueue(key);
    }
  }
  for (const Ref* pod : {&change.before, &change.after}) {
    if (o.key.kind != Kind::pod || (*pod)->owner.kind != Kind::daemon_set) continue;
    const auto layout = layouts.find((*pod)->owner_key());
    if (layout != layouts.end() && layout->second.uid == (*pod)->owner.uid)
      lay_out_pod(layout->second, *pod, pod == &change.after);
  }
}

void DaemonSetController::sync(const Key& key, Context& c) {
  const Ref set = c.cache.find(key);
  if (!set || adoption.claim(*set, c) || record_revision(*set, c)) return;
  Layout& layout = layouts[key];
  if (layout.uid != set->uid || layout.generation != set->generation) layout = layout_of(*set, c.cache);
  DaemonSync(*set, layout, c).run();
}

}  // namespace netsplit::kubernetes
