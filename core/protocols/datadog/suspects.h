#pragma once
#include <string_view>
#include <vector>

#include "core/contracts/cure.h"
#include "core/contracts/suspect_setting.h"

namespace netsplit::datadog {

/// Settings that may be why no monitor was triggered.
void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects);
/// Cures that change the monitors.
void list_remedies(std::string_view scenario, const WorldSpec& spec, std::vector<Remedy>& remedies);

}  // namespace netsplit::datadog
