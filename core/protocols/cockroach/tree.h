#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "core/base/cow.h"
#include "core/base/value.h"
#include "core/protocols/cockroach/hlc.h"

namespace netsplit::cockroach {

/// Values in the order of (key, timestamp). A copy takes constant time; a change, a split and a join take logarithmic time.
/// It is a treap with hashes for priorities, so the same items always have the same shape.
class Tree {
 public:
  struct Item {
    std::string key;
    Timestamp at;
    Value value;
    bool operator==(const Item&) const = default;
  };

  /// Each gives null if there is none. Items are valid until the tree changes.
  const Item* find(const std::string& key, Timestamp at = {}) const;
  const Item* first_from(const std::string& key, Timestamp at = kEarliest) const;
  const Item* last_before(const std::string& key, Timestamp at) const;
  const Item* after(const Item& item) const { return first_from(item.key, item.at.next()); }

  void put(Item item);
  void erase(const std::string& key, Timestamp at = {});
  /// Takes out that key and all greater ones.
  Tree split_off(const std::string& key);
  /// Its own items from the other's first key on are dropped.
  void absorb(const Tree& right);

  std::size_t size() const { return size_of(root_); }
  void hash_into(Hasher& h) const { h.add(digest_of(root_)); }
  bool operator==(const Tree& o) const { return root_ == o.root_; }

 private:
  struct Knot {
    Item item;
    std::uint64_t priority = 0;
    std::size_t size = 1;
    Cow<Knot> lesser = {};
    Cow<Knot> greater = {};
    mutable std::optional<std::uint64_t> digest = {};
    bool operator==(const Knot& o) const;
  };
  using Link = Cow<Knot>;

  static std::size_t size_of(const Link& link) { return link.empty() ? 0 : link->size; }
  static std::uint64_t digest_of(const Link& link);
  static void recount(Knot& knot);
  static Link cut(Link& link, const std::string& key, Timestamp at);
  static Link join(Link left, Link right);

  Link root_;
};

}  // namespace netsplit::cockroach
