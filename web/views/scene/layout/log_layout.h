#pragma once
#include <span>

#include "web/views/scene/layout/layout.h"

namespace netsplit {

/// For a system in which some nodes keep logs: those who write or govern, those who keep, those who read and what they act upon,
/// from the left to the right. Each keeper gets a shelf beside it for so many `logs`, or as many as there is room for; with 0 the
/// shelves take no room. Where the scenario says where nodes stand, they stand there, and the shelves beside the whole.
Layout lay_out_logs(std::span<const LayoutNode> nodes, Arrangement arrangement, float aspect, std::size_t logs);

}  // namespace netsplit
