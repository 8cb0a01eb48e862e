#include "core/protocols/kubernetes/controllers/ownership.h"

#include <algorithm>
#include <charconv>

namespace netsplit::kubernetes {
namespace {

bool belongs_with(const Object& owner, const Object& child) {
  return matches(workload_spec(owner).selector, *child.labels) &&
         (owner.key.kind != Kind::stateful_set || ordinal_in(owner.key.name, child.key.name));
}

void write_owner(Object child, Owner owner, Context& c) {
  child.owner = std::move(owner);
  c.write(Request{Verb::update, Ref(std::move(child))});
}

}  // namespace

void enqueue_concerned(const Change& change, Kind owner, Context& c) {
  if (change.object().key.kind == owner) return c.enqueue(change.object().key);
  for (const Ref* o : {&change.before, &change.after})
    if ((*o)->owner.uid != 0 && (*o)->owner.kind == owner) c.enqueue((*o)->owner_key());
}

bool is_older(const Ref& a, const Ref& b) { return a->uid < b->uid; }

std::vector<Ref> children_of(const Object& owner, Kind kind, const Cache& cache) {
  const Objects& owned = cache.owned_by(owner.uid);
  std::vector<Ref> children;
  for (auto at = owned.lower_bound({kind, {}, {}}); at != owned.end() && at->first.kind == kind; ++at)
    children.push_back(at->second);
  std::sort(children.begin(), children.end(), is_older);
  return children;
}

void Adoption::notice(const Change& change, Context& c) {
  const Object& o = change.object();
  if (o.key.kind == owner_kind && !change.before) due.insert(o.key);
  if (o.key.kind == owner_kind && !change.after) due.erase(o.key);
  if (o.key.kind != child_kind) return;
  if (change.after && o.owner.uid == 0 && !o.is_terminating())
    orphans.insert(o.key);
  else if (orphans.erase(o.key) > 0)
    for (const Key& key : due) c.enqueue(key);  // one of them may have cut its sync short to adopt the orphan
  if (!change.after || (change.before && change.before->owner == o.owner && change.before->labels == o.labels)) return;
  if (o.owner.uid != 0) {
    const Ref owner = o.owner.kind == owner_kind ? c.cache.find(o.owner_key()) : Ref{};
    if (owner && !belongs_with(*owner, o)) due.insert(owner->key);
    return;
  }
  for (const auto& [key, owner] : c.cache.all(owner_kind, o.key.space)) {
    if (!belongs_with(*owner, o)) continue;
    due.insert(key);
    c.enqueue(key);
  }
}

bool Adoption::claim(const Object& owner, Context& c) {
  const WorkloadSpec& spec = workload_spec(owner);
  // An owner that doesn't select its own template would release every pod that it creates, in an endless loop.
  if (!due.contains(owner.key) || owner.is_terminating() || !matches(spec.selector, *spec.pod.labels)) return false;
  std::int64_t written = 0;
  for (const auto& [key, child] : c.cache.owned_by(owner.uid))
    if (key.kind == child_kind && !belongs_with(owner, *child) && written++ < kBurstReplicas)
      write_owner(*child, {}, c);
  for (auto at = orphans.lower_bound({child_kind, owner.key.space, {}});
       at != orphans.end() && at->space == owner.key.space; ++at)
    if (const Ref orphan = c.cache.find(*at); belongs_with(owner, *orphan) && written++ < kBurstReplicas)
      write_owner(*orphan, owner.as_owner(), c);
  if (written == 0) due.erase(owner.key);
  return written > 0;
}

std::optional<std::int64_t> ordinal_in(std::string_view set, std::string_view name) {
  if (!name.starts_with(set)) return std::nullopt;
  name.remove_prefix(set.size());
  if (name.size() < 2 || name[0] != '-' || (name[1] == '0' && name.size() > 2)) return std::nullopt;
  std::uint32_t ordinal = 0;
  const auto [end, error] = std::from_chars(name.data() + 1, name.data() + name.size(), ordinal);
  if (error != std::errc{} || end != name.data() + name.size()) return std::nullopt;
  return ordinal;
}

std::string_view label_value(const Object& object, std::string_view key) {
  const auto at = object.labels->find(key);
  return at == object.labels->end() ? std::string_view{} : at->second;
}

PodTemplate with_label(PodTemplate pod, std::string_view key, std::string value) {
  Labels labels = *pod.labels;
  labels[std::string(key)] = std::move(value);
  pod.labels = Frozen(std::move(labels));
  return pod;
}

std::vector<Write> pod_creations(const Object& owner, const PodTemplate& pod, std::int64_t count, Context& c) {
  // There are 27^5 suffixes, and the stride has no factor 3: the names of one sync all differ.
  constexpr std::uint64_t kSuffixes = 14'348'907;
  constexpr std::uint64_t kStride = 8'868'113;
  const std::string base = (owner.key.name + '-').substr(0, 58);
  std::vector<Write> writes;
  if (count == 0) return writes;
  for (std::uint64_t n = c.out.pick(kSuffixes); std::ssize(writes) < count; n += kStride) {
    Key key{Kind::pod, owner.key.space, base + name_suffix(n, 5)};
    if (c.cache.objects.contains(key)) continue;
    std::string message = "Created pod: " + key.name;
    Object made{.key = std::move(key), .labels = pod.labels, .owner = owner.as_owner(), .spec = pod.spec};
    writes.push_back({{Verb::create, Ref(std::move(made))},
                      "SuccessfulCreate",
                      std::move(message),
                      "FailedCreate",
                      "Error creating: "});
  }
  return writes;
}

Write pod_deletion(const Key& pod, Uid uid) {
  return {{Verb::remove, Ref(Object{.key = pod, .uid = uid})},
          "SuccessfulDelete",
          "Deleted pod: " + pod.name,
          "FailedDelete",
          "Error deleting: "};
}

int progress_of(const Object& pod) {
  const PodStatus& status = pod_status(pod);
  if (pod.node.empty()) return 0;
  return status.ready ? 3 : status.phase == PodStatus::Phase::pending ? 1 : 2;
}

std::int64_t most_restarts(const Object& pod) {
  std::int64_t most = 0;
  for (const ContainerStatus& container : pod_status(pod).containers) most = std::max(most, container.restarts);
  return most;
}

std::string revision_hash(const Object& owner) {
  return name_suffix(hash_of(std::pair(owner.key.kind, workload_spec(owner).pod)), 10);
}

bool record_revision(const Object& owner, Context& c) {
  if (owner.is_terminating()) return false;
  const Key key{Kind::controller_revision, owner.key.space, owner.key.name + '-' + revision_hash(owner)};
  std::int64_t latest = 0;
  for (const Ref& other : children_of(owner, key.kind, c.cache))
    if (other->key != key) latest = std::max(latest, workload_spec(*other).revision);
  const Ref known = c.cache.find(key);
  if (known->owner.uid == owner.uid && workload_spec(*known).revision > latest) return false;
  // Adopt a revision that an earlier owner of this name has left behind.
  Object next = known ? *known : Object{.key = key};
  next.owner = owner.as_owner();
  next.spec = Stanza::of(WorkloadSpec{.pod = workload_spec(owner).pod, .revision = latest + 1});
  c.write(Request{known ? Verb::update : Verb::create, Ref(std::move(next))});
  if (known && known->owner.uid == 0)
    c.enqueue(owner.key, 1s);  // if it is deleted meanwhile, no change would queue the owner
  return true;
}

void truncate_history(const Object& owner, const std::set<std::string>& live, Context& c) {
  std::vector<Ref> history = children_of(owner, Kind::controller_revision, c.cache);
  std::erase_if(history, [&](const Ref& r) { return live.contains(r->key.name) || r->is_terminating(); });
  for (const Ref& revision : beyond_history(std::move(history), workload_spec(owner).strategy.history_limit))
    c.write(patch(Verb::remove, *revision));
}

std::vector<Ref> beyond_history(std::vector<Ref> history, std::int64_t limit) {
  std::sort(history.begin(), history.end(), [](const Ref& a, const Ref& b) {
    return std::pair(workload_spec(*a).revision, a->uid) < std::pair(workload_spec(*b).revision, b->uid);
  });
  history.resize(
      static_cast<std::size_t>(std::clamp<std::int64_t>(std::ssize(history) - limit, 0, std::ssize(history))));
  return history;
}

}  // namespace netsplit::kubernetes
