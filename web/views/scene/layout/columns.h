#pragma once
#include <span>
#include <vector>

#include "core/scenario/calls.h"
#include "web/views/scene/layout/blocks.h"

namespace netsplit {

/// Assigns each node a column and a kind when calls pass through tiers: clients call balancers, balancers call
/// services, and services call queues and stores. With only servers and their clients, it changes nothing.
void find_columns(std::vector<LayoutNode>& nodes, const std::vector<Caller>& callers);

/// Whether the nodes have columns, and nothing else decides where they stand.
bool flows(std::span<const LayoutNode> nodes);

/// Lays the columns out from left to right, or downwards in a tall pane. REQUIRES: the nodes flow.
Block in_columns(std::span<const LayoutNode> nodes, const Members& members, float aspect);

}  // namespace netsplit
