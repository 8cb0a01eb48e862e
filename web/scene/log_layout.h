#pragma once
#include <span>

#include "core/sim/world.h"
#include "web/scene/layout.h"

namespace netsplit {

/// For a system in which some nodes keep logs: those who write, those who keep, those who read, from the left to the right,
/// and all others apart. Each keeper gets a shelf beside it for so many `logs`, or as many as there is room for; with 0 the
/// shelves take no room. Where the scenario says where nodes stand, they stand there, and the shelves beside the whole.
Layout lay_out_logs(const World& world, std::span<const LayoutNode> nodes, Arrangement arrangement, float aspect,
                    std::size_t logs);

}  // namespace netsplit
