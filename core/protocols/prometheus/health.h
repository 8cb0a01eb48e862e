#pragma once

#include "core/contracts/health_probe.h"
#include "core/contracts/spec_roles.h"

namespace netsplit::prometheus {

/// A server that its own settings have blinded makes a run degraded. One that is down or cut off is only a cause, so that adding
/// monitoring to a scenario does not change the verdict on its faults.
HealthProbe health_probe(const WorldSpec& spec);

}  // namespace netsplit::prometheus
