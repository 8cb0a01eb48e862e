#pragma once
#include <string_view>
#include <vector>

#include "core/contracts/cure.h"
#include "core/contracts/suspect_setting.h"

// Why a page came late or never, and what helps. Both say nothing unless the scenario expects a page.
namespace netsplit::alertmanager {

void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects);
void list_remedies(std::string_view scenario, const WorldSpec& spec, std::vector<Remedy>& remedies);

}  // namespace netsplit::alertmanager
