#pragma once
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/monitoring/monitoring.h"
#include "core/timeline/timeline.h"

namespace netsplit::dashboard {

/// Plays a run once more, a slice at a time, to take its true metrics. The run on the screen cannot serve, because it jumps.
class TrueReplay {
 public:
  /// `span` and `wanted` are those of TrueMetrics. REQUIRES: there is a store.
  TrueReplay(const WorldSpec& spec, std::span<const NodeId> stores, Duration span,
             const std::vector<std::string>& wanted);

  /// Whether a sample is due by the moment that this timeline shows.
  bool behind(const Timeline& timeline) const;
  /// Takes a few events or one sample. REQUIRES: `behind`, in the same future of the run as before.
  void go_on(const Timeline& timeline);
  /// The time of the last sample; negative before the first.
  Time reached() const { return stores_.front().second.next_sample() - stores_.front().second.interval(); }
  /// Null for a node that is not among the stores.
  const promql::Storage* storage(NodeId store) const;

 private:
  Run run_;
  std::vector<std::pair<NodeId, TrueMetrics>> stores_;
};

}  // namespace netsplit::dashboard
