#pragma once
#include "core/contracts/health_probe.h"
#include "core/sim/world.h"

namespace netsplit::datadog {

/// Reports where the monitoring is blind. It never says that users are served.
HealthProbe health_probe(const WorldSpec& spec);

}  // namespace netsplit::datadog
