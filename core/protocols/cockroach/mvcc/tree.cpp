#include "core/protocols/cockroach/mvcc/tree.h"

namespace netsplit::cockroach {

const Tree::Item* Tree::find(const std::string& key, Timestamp at) const { return items_.find({key, at}); }

const Tree::Item* Tree::first_from(const std::string& key, Timestamp at) const { return items_.first_from({key, at}); }

const Tree::Item* Tree::last_before(const std::string& key, Timestamp at) const {
  return items_.last_before({key, at});
}

const Tree::Item* Tree::first_in(const std::string& key, const std::string& end) const {
  const Item* item = items_.first_from({key}, parts::BTreeKey(end).abbreviation);
  return item && item->key < end ? item : nullptr;
}

const Tree::Item* Tree::latest(const std::string& key, Timestamp at) const {
  const parts::BTreeKey bound(key, at.next());
  const Item* item = items_.last_before(bound, bound.abbreviation);
  return item && item->key == key ? item : nullptr;
}

void Tree::put(Item item) { items_.put(std::move(item)); }

void Tree::erase(const std::string& key, Timestamp at) { items_.erase({key, at}); }

Tree Tree::split_off(const std::string& key) {
  Tree right;
  while (const Item* item = first_from(key)) {
    right.put(*item);
    items_.erase(item->tree_key());
  }
  return right;
}

void Tree::absorb(const Tree& right) {
  const Item* item = right.first_from({});
  if (item) split_off(item->key);
  for (; item; item = right.after(*item)) put(*item);
}

void Tree::hash_into(Hasher& h) const { h.add(items_.digest()); }

bool Tree::operator==(const Tree& o) const { return items_ == o.items_; }

}  // namespace netsplit::cockroach
