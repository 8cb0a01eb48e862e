#pragma once
#include <nlohmann/json.hpp>

#include "core/scenario/fields/directory.h"
#include "core/sim/command.h"

namespace netsplit {

/// Writes a command as a line of a scenario's script, with nodes by name. Returns null for a request that no role in the
/// catalog accepts.
nlohmann::ordered_json write_command(const Command& command, const Directory& directory);

}  // namespace netsplit
