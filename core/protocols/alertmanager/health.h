#pragma once
#include "core/contracts/health_probe.h"
#include "core/sim/world.h"

namespace netsplit::alertmanager {

/// Raises an alarm for a page that cannot be delivered for long. Where the scenario expects a page, it also gives muted alerts as
/// causes; elsewhere they would be taken for causes of the outage itself.
HealthProbe health_probe(const WorldSpec& spec);

}  // namespace netsplit::alertmanager
