#include "core/protocols/cockroach/mvcc/lazy_data.h"

namespace netsplit::cockroach {

Timestamp LazyData::apply(const Value& batch) {
  const Batch* known = batch.as<Batch>();
  if (!known) return kLatest;
  waiting_.push_back(batch);
  return known->intent ? known->intent.as<Intent>()->at : kLatest;
}

void LazyData::catch_up() const {
  if (waiting_.size() > 1) {
    for (const Value& batch : waiting_) batch.prefetch();
    for (const Value& value : waiting_) {
      const Batch& batch = *value.as<Batch>();
      prefetch(&batch.removed);
      prefetch(batch.resolutions.data());
      batch.intent.prefetch();
      batch.record.prefetch();
    }
  }
  for (const Value& batch : waiting_) data_.apply(*batch.as<Batch>());
  waiting_.clear();
}

}  // namespace netsplit::cockroach
