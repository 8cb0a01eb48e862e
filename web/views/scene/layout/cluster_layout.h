#pragma once
#include <span>
#include <string_view>

#include "web/views/scene/layout/layout.h"

namespace netsplit {

/// For a cluster whose machines have tenants: the control loops, the servers that all of them ask with their store, and the
/// machines by zone; from the left to the right in a wide pane, and otherwise downwards. `shelved`: each machine gets a shelf.
Layout lay_out_cluster(std::span<const LayoutNode> nodes, std::string_view machine, float aspect, bool shelved);

}  // namespace netsplit
