#pragma once
#include <vector>

#include "core/protocols/cockroach/mvcc/range_data.h"

namespace netsplit::cockroach {

/// A range's data, to which batches are applied when somebody looks. On a follower that is seldom, and many batches in a row find its
/// trees in the processor's cache. Nobody can tell the difference. A copy is a look, so that the work is not done twice.
class LazyData {
 public:
  LazyData() = default;
  LazyData(const LazyData& o) : data_(*o) {}
  LazyData(LazyData&&) = default;
  LazyData& operator=(const LazyData& o) { return *this = LazyData(o); }
  LazyData& operator=(LazyData&&) = default;

  /// Gives the timestamp of its new intent, or kLatest.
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
