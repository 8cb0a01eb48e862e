#pragma once
// The variables of a user's script, as the inspector sees them.
#include <cstdint>
#include <span>

#include "core/script/event.h"
#include "core/sim/role.h"

namespace netsplit {

/// None unless the role runs a user's program. Such a role describes each variable as one short field of that name.
std::span<const script::Variable> script_variables(const Role& role);
/// What is inside a variable can be large, so a reader asks for the part that it shows: see script::Machine::members.
/// REQUIRES: the role has variables.
script::Members script_members(const Role& role, std::span<const std::uint32_t> path, std::uint32_t first,
                               std::uint32_t end);

}  // namespace netsplit
