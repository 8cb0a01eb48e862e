#pragma once
// The variables of a user's script, as the inspector sees them. The family that runs scripts defines this.
#include "core/script/machine.h"
#include "core/sim/world.h"

namespace netsplit {

/// Null unless the node runs a user's program. Such a node describes each variable as one short field of that name. What is
/// inside can be large, so a reader asks the machine for the part that it shows.
const script::Machine* script_of(const World& world, NodeId id);

}  // namespace netsplit
