#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/protocols/parts/monitoring/monitoring.h"

namespace netsplit {

/// One alert, from when its condition began to hold until it was over. A moment that has not come is kForever.
struct Activation {
  promql::Labels labels;
  NodeId store = kNobody;  ///< The first at which it became active.
  Time pending = kForever;
  Time firing = kForever;
  Time paged = kForever;  ///< The first page; repeats do not count.
  Time inactive = kForever;
  Time page_resolved = kForever;
  bool lost = false;  ///< It did not end: its store forgot it in a restart, and began anew at `inactive`.
  bool muted = false;
  std::string muted_because = {};
  std::string inhibitor = {};

  std::string_view name() const { return labels.get("alertname"); }
};

/// Whether an alert of this name only shows that the monitoring works.
bool is_heartbeat(std::string_view name);
/// Whether an alert of this `severity` wakes anybody.
inline bool is_paging_severity(std::string_view severity) { return severity != "info" && severity != "none"; }

/// Without heartbeats. An alert whose severity wakes nobody is muted.
/// In the order of `pending`. The same alert at several stores is one activation for as long as any of them has it.
std::vector<Activation> activations_of(std::span<const AlertEvent> events);

}  // namespace netsplit
