#pragma once
#include <algorithm>
#include <utility>
#include <vector>

#include "core/contracts/database.h"

namespace netsplit::cockroach {

/// A map from transaction ids, as a sorted vector. Ids arrive nearly in order, so most insertions and lookups touch only its end.
/// It has the hash of a std::map with the same items.
template <class T>
class ByTxn {
 public:
  using Item = std::pair<database::TxnId, T>;

  const Item* begin() const { return items_.data() + dropped_; }
  const Item* end() const { return items_.data() + items_.size(); }
  std::size_t size() const { return items_.size() - dropped_; }

  /// Null if the transaction has no entry. Valid until the next change.
  const T* find(database::TxnId txn) const {
    const std::size_t index = index_for(txn);
    return index < items_.size() && items_[index].first == txn ? &items_[index].second : nullptr;
  }
  /// Has no effect if the transaction has an entry.
  void add(database::TxnId txn, T value) {
    if (!find(txn)) items_.insert(items_.begin() + static_cast<std::ptrdiff_t>(index_for(txn)), {txn, value});
  }
  /// REQUIRES: it is not empty.
  void drop_first() {
    if (++dropped_ > size())
      items_.erase(items_.begin(), items_.begin() + static_cast<std::ptrdiff_t>(std::exchange(dropped_, 0)));
  }
  bool operator==(const ByTxn& o) const { return std::equal(begin(), end(), o.begin(), o.end()); }

 private:
  std::size_t index_for(database::TxnId txn) const {
    if (size() == 0 || items_.back().first < txn) return items_.size();
    const Item* found = std::partition_point(begin(), end(), [&](const Item& item) { return item.first < txn; });
    return static_cast<std::size_t>(found - items_.data());
  }

  std::vector<Item> items_;
  std::size_t dropped_ = 0;
};

}  // namespace netsplit::cockroach
