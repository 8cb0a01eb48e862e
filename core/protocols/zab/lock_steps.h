#pragma once
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/contracts/health_probe.h"
#include "core/contracts/node_problem.h"
#include "core/sim/world.h"

// The claim and the causes for request steps that take locks here.
namespace netsplit::zab {

/// Sets Config::locks_for_steps.
std::optional<NodeProblem> find_lock_steps(std::span<Role> roles, std::span<const HostSpec> hosts);
/// The monitors of broadcast, and No Stale Holder for request steps.
std::vector<Monitor> server_monitors(std::span<const NodeId> group);
HealthProbe lock_step_probe(const WorldSpec& spec);

}  // namespace netsplit::zab
