#pragma once
#include "core/contracts/suspect_setting.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::kafka {

void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects);

}  // namespace netsplit::kafka
