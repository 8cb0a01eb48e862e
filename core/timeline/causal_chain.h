#pragma once
#include <optional>
#include <vector>

#include "core/timeline/recorder.h"

namespace netsplit {

/// How one event could have influenced another: the fewest messages that lead from the first to the second.
struct CausalChain {
  struct Step {
    RecordId sent = kNoRecord;
    RecordId delivered = kNoRecord;
  };
  bool connected = false;   ///< the first happened before the second
  std::vector<Step> steps;  ///< in order; none when both are on one node
};

/// One pass over the records from the first to the second.
/// REQUIRES: both are records that are kept, and `from` <= `to`.
CausalChain shortest_chain(const Recorder& recorder, std::size_t nodes, RecordId from, RecordId to);

/// A message that was sent at the node and moment of `from`, and delivered at those of `to`. A picture has one point for all
/// events of a node at one moment, so these two stand for its ends there. REQUIRES: both are records that are kept.
std::optional<CausalChain::Step> message_between(const Recorder& recorder, RecordId from, RecordId to);

}  // namespace netsplit
