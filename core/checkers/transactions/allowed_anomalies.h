#pragma once
#include <string>
#include <vector>

#include "core/checkers/linearizability/store_watch.h"

// Anomalies that break no claim, because the isolation level allows them. Users still get wrong data, so health reports them.
namespace netsplit::checkers {

struct AllowedAnomaly {
  std::string name;           ///< "lost update"
  std::string text;           ///< a clause: who did what to which row, and the level that allows it
  RecordId seen = kNoRecord;  ///< the answer that shows it
};

/// One anomaly of each kind that makes the run not serializable and that the promised level allows, earliest first.
/// Most runs cost one pass over the steps. If the part of a run around the first suspicious transaction has anomalies, the rest is
/// not searched for further kinds. The search for an order of writes that nobody read has a budget.
std::vector<AllowedAnomaly> allowed_anomalies(const StoreWatch& store, const World& world);

}  // namespace netsplit::checkers
