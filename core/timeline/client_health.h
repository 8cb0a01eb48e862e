#pragma once
#include "core/timeline/health.h"
#include "core/timeline/request_log.h"

namespace netsplit {

/// Times in which probes saw a disruption that is no alarm. Each list is sorted by beginning.
struct ExpectedGaps {
  std::vector<checkers::Gap> all = {};      ///< ordinary starts and failovers: requests may have to wait
  std::vector<checkers::Gap> starts = {};   ///< of those, the starts: requests may also fail
  std::vector<NodeId> slow_by_design = {};  ///< clients whose slowest requests take no longer than their steps need
};

/// Adds each group of clients that sent a request to `health`, with its periods of outage, errors and slowness up to `health.at`.
/// `ended`: the run is over.
void add_client_health(const RequestLog& log, const std::vector<HostSpec>& hosts, const HealthLimits& limits,
                       const ExpectedGaps& expected, bool ended, RunHealth& health);

}  // namespace netsplit
