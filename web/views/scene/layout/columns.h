#pragma once
#include <span>
#include <vector>

#include "core/scenario/loading/calls.h"
#include "core/sim/role.h"
#include "web/views/scene/layout/blocks.h"

namespace netsplit {

/// Adds the calls of request steps that find their servers by a name. The options of such a step name only its resolver.
void add_calls_by_name(std::vector<Caller>& callers, std::span<const Role> roles, std::span<const LayoutNode> nodes);

/// Assigns each node a column and a kind when calls pass through tiers: clients call balancers, balancers call
/// services, and services call queues and stores. With only servers and their clients, it changes nothing.
void find_columns(std::vector<LayoutNode>& nodes, const std::vector<Caller>& callers);

/// Whether the nodes have columns, and no regions or racks. Zones count only in a system of services, where they become bands.
bool flows(std::span<const LayoutNode> nodes);

/// Lays the columns out from left to right, or downwards in a tall pane. Each zone is a band across the columns. REQUIRES: the
/// nodes flow.
Layout in_columns(std::span<const LayoutNode> nodes, const Members& members, float aspect);

}  // namespace netsplit
