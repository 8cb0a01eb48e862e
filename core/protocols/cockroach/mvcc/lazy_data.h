#pragma once
#include <vector>

#include "core/protocols/cockroach/mvcc/range_data.h"

namespace netsplit::cockroach {

/// A range's data, to which batches are applied only when it is read. A follower seldom reads it, and applying many batches in a row
/// keeps its trees in the processor's cache. The delay is not observable. Copying applies them too, so that no work is done twice.
class LazyData {
 public:
  LazyData() = default;
  LazyData(const LazyData& o) : data_(*o) {}
  LazyData(LazyData&&) = default;
  LazyData& operator=(const LazyData& o) { return *this = LazyData(o); }
  LazyData& operator=(LazyData&&) = default;

  /// Queues the batch. Returns the timestamp of its new intent, or kLatest if it has none.
  Timestamp apply(const Value& batch);
  const RangeData& operator*() const { return applied(); }
  const RangeData* operator->() const { return &applied(); }
  RangeData& write() { return applied(); }
  void hash_into(Hasher& h) const { netsplit::hash_into(h, applied()); }
  bool operator==(const LazyData& o) const { return applied() == o.applied(); }

 private:
  RangeData& applied() const {
    if (!waiting_.empty()) catch_up();
    return data_;
  }
  void catch_up() const;

  mutable RangeData data_;
  mutable std::vector<Value> waiting_;
};

}  // namespace netsplit::cockroach
