#pragma once
#include <string_view>
#include <vector>

#include "core/contracts/cure.h"
#include "core/contracts/health_probe.h"
#include "core/contracts/suspect_setting.h"

// What `run`, `why` and `cure` say of a server.
namespace netsplit::prometheus {

/// A server that its own settings have blinded makes a run degraded. One that is down or cut off is only a cause, so that adding
/// monitoring to a scenario does not change the verdict on its faults.
HealthProbe health_probe(const WorldSpec& spec);
void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects);
void list_remedies(std::string_view scenario, const WorldSpec& spec, std::vector<Remedy>& remedies);

}  // namespace netsplit::prometheus
