#pragma once
#include <optional>
#include <span>

#include "core/contracts/node_problem.h"
#include "core/sim/host.h"
#include "core/sim/role.h"

namespace netsplit::snapshot {

/// Tells each account which channels lead to it, and which accounts its snapshots cover. Markers travel along channels, so it
/// refuses accounts that are connected, but not strongly (Chandy and Lamport, section 3.3).
std::optional<NodeProblem> connect_accounts(std::span<Role> roles, std::span<const HostSpec> hosts);

}  // namespace netsplit::snapshot
