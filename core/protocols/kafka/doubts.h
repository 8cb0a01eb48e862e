#pragma once
#include "core/contracts/doubt.h"

// Settings of this family that may be why a run went wrong (core/contracts/doubt.h).
namespace netsplit::kafka {

void tell_doubts(const WorldSpec& spec, std::vector<Doubt>& doubts);

}  // namespace netsplit::kafka
