#pragma once
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/derived.h"
#include "core/protocols/kubernetes/objects/object.h"

namespace netsplit::kubernetes {

using Objects = std::map<Key, Ref>;

/// Objects as they were at one revision: all of them in etcd, and those that it watches in everybody else.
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
  std::uint64_t digest = 0;  ///< the sum of `digest_of` its objects
  bool indexed = false;      ///< set before the first object, by those who ask for `owned_by` or `on_node`
  Derived<Indexes> indexes;

  /// Empty when there is none.
  Ref find(const Key& key) const;
  /// By namespace and name; of all namespaces when none is given.
  Range all(Kind kind, const std::string& space = {}) const;
  /// By the uid of the owner, which may be gone. REQUIRES: indexed.
  const Objects& owned_by(Uid owner) const;
  /// Pods. REQUIRES: indexed.
  const Objects& on_node(std::string_view node) const;

  /// Stores an object, or with an empty one removes it. Gives what was there.
  Ref put(const Key& key, Ref object);
  /// Takes these in the place of all that it has, and adds what that changes to `changes`.
  void replace(const std::vector<Ref>& listed, Revision at, std::vector<Change>& changes);

  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Cache&) const = default;
};

/// Names one version of one object; 0 for an empty one.
std::uint64_t digest_of(const Ref& object);

/// About what an object takes on the wire. A slice of 5,000 endpoints has 1.5 MB.
std::uint32_t bytes_of(const Object& object);

}  // namespace netsplit::kubernetes
