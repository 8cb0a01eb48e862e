#pragma once
#include <cassert>
#include <vector>

#include "core/timeline/trace.h"

namespace netsplit {

/// For the traces of many operations. trace_of reads all records between a call and its answer, which under overload are most of
/// the run; this knows what each record caused, and reads only that. Takes 8 bytes for each record that is kept in detail.
class TraceIndex {
 public:
  /// The recorder must outlive it, and stay as it is.
  explicit TraceIndex(const Recorder& recorder);

  /// The same as trace_of gives.
  Trace trace(const Operation& operation, std::size_t most = 10'000) const;

  /// Calls `visit` with the id of each record that this one caused. REQUIRES: it is kept in detail.
  template <class Visit>
  void for_each_effect(RecordId cause, Visit visit) const {
    for (RecordId id = links_of(cause).last_effect; id != kNoRecord; id = links_of(id).earlier_sibling) visit(id);
  }

 private:
  struct Links {
    RecordId last_effect = kNoRecord;
    RecordId earlier_sibling = kNoRecord;  ///< of the same cause
  };
  const Links& links_of(RecordId id) const {
    assert(id >= recorder_.detailed_from());
    return links_[id - recorder_.detailed_from()];
  }

  const Recorder& recorder_;
  std::vector<Links> links_;
};

}  // namespace netsplit
