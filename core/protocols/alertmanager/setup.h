#pragma once
#include <optional>
#include <span>

#include "core/contracts/node_problem.h"
#include "core/sim/host.h"
#include "core/sim/role.h"

namespace netsplit::alertmanager {

/// Reads each server's file and silences, and tells it who is on call for each receiver.
std::optional<NodeProblem> complete_servers(std::span<Role> roles, std::span<const HostSpec> hosts);

}  // namespace netsplit::alertmanager
