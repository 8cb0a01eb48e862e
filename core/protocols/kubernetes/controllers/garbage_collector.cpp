#include "core/protocols/kubernetes/controllers/garbage_collector.h"

namespace netsplit::kubernetes {
namespace {

constexpr Duration kOwnerUnknownRetry = 1min;
constexpr Duration kNamespaceDeletionGrace = 5s;  // time for all API servers to learn of the deletion

/// The object's owner; empty if it is deleted, even if another object has its name now. A Node may own namespaced objects.
Ref living_owner(const Object& object, const Cache& cache) {
  Key key = object.owner_key();
  if (!names_of(key.kind).namespaced) key.space.clear();
  const Ref owner = cache.find(key);
  return owner->uid == object.owner.uid ? owner : Ref{};
}

Ref namespace_of(const Object& object, const Cache& cache) {
  return cache.find({Kind::name_space, {}, object.key.space});
}

/// The objects in a Namespace. Empty for a key of any other kind.
std::vector<Cache::Range> contents_of(const Key& space, const Cache& cache) {
  std::vector<Cache::Range> contents;
  for (std::size_t kind = 0; kind < kKinds && space.kind == Kind::name_space && !space.name.empty(); ++kind)
    if (const Cache::Range range = cache.all(static_cast<Kind>(kind), space.name); !range.empty())
      contents.push_back(range);
  return contents;
}

}  // namespace

void GarbageCollector::notice(const Change& change, Context& c) {
  const Object& before = *change.before;
  const Object& after = *change.after;
  const Object& object = change.object();
  const bool finalizing = after.is_terminating() && after.finalizer != Propagation::background;
  if (!change.after ||
      (finalizing && (!before.is_terminating() || before.uid != after.uid || before.finalizer != after.finalizer))) {
    for (const auto& [key, dependent] : c.cache.owned_by(object.uid)) c.enqueue(key);
    if (finalizing) c.enqueue(object.key);
  }
  if (before.uid != after.uid) emptying.erase(before.uid);
  if (before.owner != after.owner) {
    if (const Ref left = living_owner(before, c.cache); left->is_terminating()) c.enqueue(left->key);
    if (const Ref owner = living_owner(after, c.cache); after.owner.uid != 0 && (!owner || owner->is_terminating()))
      c.enqueue(object.key);
  }
  if (change.before && change.after) return;
  if (const Ref space = namespace_of(object, c.cache); space->is_terminating())
    c.enqueue(change.after ? object.key : space->key);
}

bool GarbageCollector::empty_namespace(const Object& space, Context& c) {
  Emptying& e = emptying.try_emplace(space.uid, Emptying{c.out.elapsed() + kNamespaceDeletionGrace}).first->second;
  if (e.begins > c.out.elapsed()) {
    c.enqueue(space.key, e.begins - c.out.elapsed());
    return false;
  }
  const Emptying::Stage due =
      c.cache.all(Kind::pod, space.key.name).empty() ? Emptying::Stage::rest : Emptying::Stage::pods;
  if (due > e.stage) {
    e.stage = due;
    for (const Cache::Range& range : contents_of(space.key, c.cache))
      for (const auto& [key, content] : range) c.enqueue(key);
  }
  return e.stage == Emptying::Stage::rest;
}

bool GarbageCollector::is_swept(const Object& content, const Cache& cache) const {
  const auto at = emptying.find(namespace_of(content, cache)->uid);
  return at != emptying.end() &&
         at->second.stage >= (content.key.kind == Kind::pod ? Emptying::Stage::pods : Emptying::Stage::rest);
}

void GarbageCollector::sync(const Key& key, Context& c) {
  const Ref object = c.cache.find(key);
  if (!object) return;
  // All these writes are conditional on the cached revision, because an owner may have adopted the object meanwhile.
  Object next = *object;
  const Ref owner = living_owner(*object, c.cache);
  const bool has_dependents = !c.cache.owned_by(object->uid).empty();
  if (owner->is_terminating() && owner->finalizer == Propagation::orphan) next.owner = {};
  if (object->is_terminating() && (key.kind != Kind::name_space || empty_namespace(*object, c)) && !has_dependents &&
      contents_of(key, c.cache).empty())
    next.finalizer = Propagation::background;
  if (next != *object) c.write(Request{Verb::update, Ref(std::move(next))});
  if (object->is_terminating()) return;
  if (is_swept(*object, c.cache)) {
    c.write(patch(Verb::remove, *object));
  } else if (owner->is_terminating() && owner->finalizer == Propagation::foreground) {
    c.write(Request{.verb = Verb::remove,
                    .object = object,
                    .propagation = has_dependents ? Propagation::foreground : Propagation::background});
  } else if (object->owner.uid > c.cache.revision) {
    c.enqueue(key, kOwnerUnknownRetry);
  } else if (object->owner.uid != 0 && !owner) {
    c.write(Request{Verb::remove, object});
  }
}

}  // namespace netsplit::kubernetes
