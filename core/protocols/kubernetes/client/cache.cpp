#include "core/protocols/kubernetes/client/cache.h"

#include <algorithm>
#include <cassert>

#include "core/protocols/kubernetes/objects/cluster_objects.h"

namespace netsplit::kubernetes {
namespace {

constexpr std::uint32_t kUsualBytes = 2000;

template <class Index, class Name>
const Objects& indexed_under(const Index& index, const Name& name) {
  static const Objects kNone;
  const auto at = index.find(name);
  return at == index.end() ? kNone : at->second;
}

template <class Index, class Name>
void reindex(Index& index, const Name& before, const Name& after, const Key& key, const Ref& object) {
  if (before != Name{} && before != after) {
    const auto at = index.find(before);
    at->second.erase(key);
    if (at->second.empty()) index.erase(at);
  }
  if (after != Name{}) index[after].insert_or_assign(key, object);
}

}  // namespace

Ref Cache::find(const Key& key) const {
  const auto at = objects.find(key);
  return at == objects.end() ? Ref{} : at->second;
}

Cache::Range Cache::all(Kind kind, const std::string& space) const {
  const Key beyond =
      space.empty() ? Key{static_cast<Kind>(static_cast<int>(kind) + 1), {}, {}} : Key{kind, space + '\0', {}};
  return {objects.lower_bound({kind, space, {}}), objects.lower_bound(beyond)};
}

const Objects& Cache::owned_by(Uid owner) const {
  assert(indexed);
  return indexed_under(indexes.value.by_owner, owner);
}

const Objects& Cache::on_node(std::string_view node) const {
  assert(indexed);
  return indexed_under(indexes.value.by_node, node);
}

Ref Cache::put(const Key& key, Ref object) {
  const auto at = objects.try_emplace(key).first;
  Ref before = std::exchange(at->second, std::move(object));
  const Ref& after = at->second;
  digest += digest_of(after) - digest_of(before);
  if (indexed) {
    reindex(indexes.value.by_owner, before->owner.uid, after->owner.uid, key, after);
    reindex(indexes.value.by_node, before->node, after->node, key, after);
  }
  if (!after) objects.erase(at);
  return before;
}

void Cache::replace(const std::vector<Ref>& listed, Revision at, std::vector<Change>& changes) {
  const auto by_key = [](const Ref& a, const Ref& b) { return a->key < b->key; };
  assert(std::is_sorted(listed.begin(), listed.end(), by_key));
  std::vector<Ref> gone;
  for (const auto& [key, known] : objects) {
    // An object that was recreated under the same name has another uid, so the old one is gone.
    const auto same = std::lower_bound(listed.begin(), listed.end(), known, by_key);
    if (same == listed.end() || (*same)->key != key || (*same)->uid != known->uid) gone.push_back(known);
  }
  for (const Ref& object : gone) changes.push_back({put(object->key, {}), {}, at});
  for (const Ref& object : listed)
    if (Ref before = put(object->key, object); before->revision != object->revision)
      changes.push_back({std::move(before), object, at});
  revision = at;
}

void Cache::describe(Describer& d) const {
  d.number("revision", revision);
  d.number("objects", as_number(objects.size()));
}

std::uint32_t Cache::wire_bytes() const { return kUsualBytes * static_cast<std::uint32_t>(objects.size()); }

std::uint64_t digest_of(const Ref& object) {
  return object ? hash_of(std::pair(fnv1a(object->key.name), object->revision)) : 0;
}

std::uint32_t bytes_of(const Object& object) {
  if (object.key.kind == Kind::lease) return 500;
  if (object.key.kind == Kind::node) return 30'000;  // KEP-589
  if (object.key.kind != Kind::endpoint_slice) return kUsualBytes;
  return 300 * static_cast<std::uint32_t>(std::max<std::size_t>(1, object.spec.as<SliceSpec>().endpoints.size()));
}

}  // namespace netsplit::kubernetes
