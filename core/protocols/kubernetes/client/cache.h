#pragma once
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/derived.h"
#include "core/protocols/kubernetes/objects/object.h"

namespace netsplit::kubernetes {

using Objects = std::map<Key, Ref>;

/// Objects at one revision. etcd's copy has all of them, and a client's copy has those that it watches.
struct Cache {
  static constexpr std::string_view kName = "objects";
  struct Range {
    Objects::const_iterator first;
    Objects::const_iterator last;
    auto begin() const { return first; }
    auto end() const { return last; }
    bool empty() const { return first == last; }
  };
  struct Indexes {
    std::map<Uid, Objects> by_owner;
    std::map<std::string, Objects, std::less<>> by_node;
  };

  Objects objects;
  Revision revision = 0;
  std::uint64_t digest = 0;  ///< The sum of `digest_of` over all objects.
  bool indexed = false;      ///< Enables `owned_by` and `on_node`. Set it before the first `put`.
  Derived<Indexes> indexes;

  /// Returns an empty Ref if there is no such object.
  Ref find(const Key& key) const;
  /// The objects of a kind, sorted by namespace and name. An empty `space` means all namespaces.
  Range all(Kind kind, const std::string& space = {}) const;
  /// The objects with this owner, which may be deleted already. REQUIRES: indexed.
  const Objects& owned_by(Uid owner) const;
  /// The pods bound to this node. REQUIRES: indexed.
  const Objects& on_node(std::string_view node) const;

  /// Stores an object, or removes the key if `object` is empty. Returns the previous object.
  Ref put(const Key& key, Ref object);
  /// Replaces the contents with a list's result, and appends the differences to `changes`.
  void replace(const std::vector<Ref>& listed, Revision at, std::vector<Change>& changes);

  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Cache&) const = default;
};

/// Identifies one version of one object; 0 for an empty Ref.
std::uint64_t digest_of(const Ref& object);

/// An object's approximate size on the wire. A slice of 5,000 endpoints has 1.5 MB.
std::uint32_t bytes_of(const Object& object);

}  // namespace netsplit::kubernetes
