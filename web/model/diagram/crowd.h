#pragma once
#include "core/sim/world.h"

namespace netsplit::diagram {

/// Finding one message in flight means looking at all. With so many, diagrams neither draw nor follow them.
inline bool is_crowded(const World& world) { return world.packets_in_flight() > 4096; }

}  // namespace netsplit::diagram
