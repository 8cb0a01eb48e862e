#pragma once
#include <span>

#include "core/sim/world.h"
#include "core/timeline/health.h"
#include "core/timeline/request_log.h"

namespace netsplit {

/// A run that is slow from its start has no better moments to be compared with. This compares each group's median latency with what
/// its requests need: by their steps, where a probe knows them, and otherwise without what faults and queues have added.
/// `probed`: the periods of kSlowerThanNeededKind. REQUIRES: `health` has its clients and its resources.
void add_slow_throughout(const World& world, const RequestLog& log, std::span<const HealthPeriod> probed,
                         const HealthLimits& limits, RunHealth& health);

}  // namespace netsplit
