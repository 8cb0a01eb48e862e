#include "core/protocols/kubernetes/controllers/stateful_sets.h"

#include <algorithm>

namespace netsplit::kubernetes {
namespace {

std::optional<std::int64_t> stateful_ordinal(const Object& pod) {
  if (pod.key.kind != Kind::pod || pod.owner.uid == 0 || pod.owner.kind != Kind::stateful_set) return std::nullopt;
  return ordinal_in(pod.owner.name, pod.key.name);
}

/// One sync of one StatefulSet.
class StatefulSync {
 public:
  using Member = StatefulSetController::Member;
  using Members = StatefulSetController::Members;

  StatefulSync(const Object& set, const Members& members, Context& c)
      : set_(set),
        spec_(workload_spec(set)),
        members_(members),
        c_(c),
        update_(set.key.name + '-' + revision_hash(set)),
        update_hash_(hash_of(update_)),
        current_(c.cache.find({Kind::controller_revision, set.key.space, workload_status(set).current_revision})) {}

  void run() {
    WorkloadStatus status = counted();
    if (!set_.is_terminating()) {
      if (c_.config.mutation == ControllerConfig::Mutation::replace_unreachable) force_overdue();
      if (fill() && shrink() && rolls()) roll();
      c_.write_slow_start(std::move(writes_));
      truncate_history(set_, live_revisions(status), c_);
    }
    c_.write_status(set_, Stanza::of(std::move(status)));
  }

 private:
  bool rolls() const { return spec_.strategy.type == UpdateStrategy::Type::rolling_update; }
  bool is_available(const Member& m) const {
    return !m.terminating && is_available_by(m.ready_since, spec_.min_ready, c_.now());
  }
  bool has_room() const { return std::ssize(writes_) < kBurstReplicas; }

  WorkloadStatus counted() {
    WorkloadStatus status{.observed_generation = set_.generation,
                          .replicas = std::ssize(members_),
                          .current_revision = current_ ? current_->key.name : update_,
                          .update_revision = update_};
    Time soonest = kForever;
    for (const auto& [ordinal, m] : members_) {
      if (m.revision == update_hash_ && !m.terminating) ++status.updated;
      if (m.ready_since == kForever) continue;
      ++status.ready;
      if (is_available_by(m.ready_since, spec_.min_ready, c_.now()))
        ++status.available;
      else
        soonest = std::min(soonest, m.ready_since);
    }
    if (soonest != kForever) c_.enqueue(set_.key, soonest + spec_.min_ready - c_.now());
    if (rolls() && status.updated == set_.replicas && status.ready == set_.replicas && status.replicas == set_.replicas)
      status.current_revision = update_;
    return status;
  }

  std::set<std::string> live_revisions(const WorkloadStatus& status) const {
    std::set<std::string> live{status.current_revision, update_};
    std::uint64_t last = update_hash_;
    for (const auto& [ordinal, m] : members_)
      if (std::exchange(last, m.revision) != m.revision) live.emplace(label_value(*m.pod, kRevisionHashLabel));
    return live;
  }

  void add(Request request) {
    const bool creates = request.verb == Verb::create;
    const std::string what =
        (creates ? "create Pod " : "delete Pod ") + request.object->key.name + " in StatefulSet " + set_.key.name;
    writes_.push_back({std::move(request), creates ? "SuccessfulCreate" : "SuccessfulDelete", what + " successful",
                       creates ? "FailedCreate" : "FailedDelete", what + " failed error: "});
  }
  void remove(const Member& m) {
    if (!m.terminating && has_room()) add(patch(Verb::remove, *m.pod));
  }
  void create(std::int64_t ordinal) {
    const bool held_back = rolls() && ordinal < spec_.strategy.partition && current_;
    const Key key{Kind::pod, set_.key.space, set_.key.name + '-' + std::to_string(ordinal)};
    PodTemplate pod = held_back ? workload_spec(*current_).pod : spec_.pod;
    pod = with_label(pod, kRevisionHashLabel, held_back ? current_->key.name : update_);
    pod = with_label(pod, "statefulset.kubernetes.io/pod-name", key.name);
    pod = with_label(pod, "apps.kubernetes.io/pod-index", std::to_string(ordinal));
    add({Verb::create, Ref(Object{.key = key, .labels = pod.labels, .owner = set_.as_owner(), .spec = pod.spec})});
  }

  void force_overdue() {
    for (const auto& [ordinal, m] : members_) {
      if (!m.terminating || !has_room()) continue;
      if (m.pod->deletion > c_.now()) {
        c_.enqueue(set_.key, m.pod->deletion - c_.now());
      } else {
        add(patch(Verb::remove, *m.pod));
        writes_.back().request.grace = Duration::zero();
      }
    }
  }

  /// Creates missing pods from the lowest ordinal up. Returns false if the rest of the sync has to wait, so a broken pod also holds
  /// up the update that would repair it.
  bool fill() {
    auto at = members_.begin();
    for (std::int64_t ordinal = 0; ordinal < set_.replicas && has_room(); ++ordinal) {
      const bool exists = at != members_.end() && at->first == ordinal;
      if (!exists) create(ordinal);
      if (exists && at->second.finished) remove(at->second);
      if (!spec_.parallel && !(exists && is_available(at->second))) return false;
      if (exists) ++at;
    }
    return has_room();
  }

  /// Deletes surplus pods from the highest ordinal down. An unavailable pod is deleted only if all below it are available.
  bool shrink() {
    const auto first = members_.lower_bound(set_.replicas);
    if (first == members_.end()) return true;
    if (spec_.parallel) {
      for (auto at = members_.end(); at != first;) remove((--at)->second);
      return true;
    }
    const auto top = std::prev(members_.end());
    if (is_available(top->second) || std::all_of(first, top, [&](const auto& m) { return is_available(m.second); }))
      remove(top->second);
    return false;
  }

  void roll() {
    auto at = members_.lower_bound(set_.replicas);
    for (std::int64_t ordinal = set_.replicas - 1; ordinal >= spec_.strategy.partition; --ordinal) {
      if (at == members_.begin()) return;
      --at;
      if (at->first != ordinal || at->second.finished) return;
      if (at->second.revision != update_hash_) return remove(at->second);
      if (!is_available(at->second)) return;
    }
  }

  const Object& set_;
  const WorkloadSpec& spec_;
  const Members& members_;
  Context& c_;
  std::string update_;
  std::uint64_t update_hash_;
  Ref current_;
  std::vector<Write> writes_;
};

}  // namespace

void StatefulSetController::notice(const Change& change, Context& c) {
  adoption.notice(change, c);
  enqueue_concerned(change, Kind::stateful_set, c);
  if (const auto ordinal = stateful_ordinal(*change.before)) {
    Members& own = members[change.before->owner.uid];
    own.erase(*ordinal);
    if (own.empty()) members.erase(change.before->owner.uid);
  }
  const Object& pod = *change.after;
  if (const auto ordinal = stateful_ordinal(pod))
    members[pod.owner.uid][*ordinal] = {change.after, hash_of(label_value(pod, kRevisionHashLabel)), ready_since(pod),
                                        pod.is_terminating(), is_finished(pod)};
}

void StatefulSetController::sync(const Key& key, Context& c) {
  const Ref set = c.cache.find(key);
  if (!set || adoption.claim(*set, c) || record_revision(*set, c)) return;
  const Members none;
  const auto own = members.find(set->uid);
  StatefulSync(*set, own == members.end() ? none : own->second, c).run();
}

}  // namespace netsplit::kubernetes
