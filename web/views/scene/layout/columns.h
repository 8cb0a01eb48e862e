#pragma once
#include <span>
#include <vector>

#include "core/scenario/calls.h"
#include "web/views/scene/layout/blocks.h"

namespace netsplit {

/// Gives each node its column and its kind, where calls go through others on their way: clients ask balancers, these services,
/// these queues and stores. Elsewhere, as among servers and their clients alone, nothing changes.
void find_columns(std::vector<LayoutNode>& nodes, const std::vector<Caller>& callers);

/// They have columns, and nothing else that says where they stand.
bool flows(std::span<const LayoutNode> nodes);

/// From the left to the right, or downwards where there is more height than width. REQUIRES: they flow.
Block in_columns(std::span<const LayoutNode> nodes, const Members& members, float aspect);

}  // namespace netsplit
