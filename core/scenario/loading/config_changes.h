#pragma once
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/version_defaults.h"
#include "core/scenario/fields/read_fields.h"
#include "core/sim/command.h"
#include "core/sim/machine/process.h"
#include "core/text/datum.h"
#include "core/text/json_tree.h"

// The command `set`. A change is applied to the config as it was written, which is then read again like any other. So it meets the
// same limits and checks.
namespace netsplit {

struct RoleEntry;

/// About how many bytes it takes once it is read. Unlike Role::footprint, this is the same on every platform, as effort must be.
std::uint64_t config_size(Json json, std::size_t nodes);

/// What is kept of a scenario to read its configs again.
struct WrittenConfigs {
  Directory directory;
  std::vector<Datum> written;        ///< By entry of `nodes`.
  std::vector<std::string> presets;  ///< Likewise: its `like`.
  std::vector<std::uint64_t> sizes;  ///< Likewise: its config_size.
  std::vector<std::size_t> entries;  ///< By node.
  std::vector<Role> roles;           ///< As they were loaded.
  std::uint64_t version = kScenarioVersion;

  ConfigUpdate update(NodeId node, const Role& role, const ConfigChanges& changes) const;
};

/// Reads one config as the loader does, which defines this. Throws a Refusal.
Role read_role(const RoleEntry& entry, std::string_view like, Json config, ReadContext& context,
               std::span<const Role> roles);
/// Roles know nodes only by number, and write them as "#3".
std::string with_node_names(std::string message, const Directory& directory);

/// A command, and where it is written.
struct WrittenCommand {
  Time at{};
  const Command* command = nullptr;
  std::string path;
};
bool changes_config(const Command& command);
/// Follows the commands in order of time, and throws a Refusal at the first that leaves a wrong config. `effort` sums the work of
/// all calls for one document, which is limited.
void check_changes(const WrittenConfigs& configs, std::vector<WrittenCommand> commands, std::uint64_t& effort);

}  // namespace netsplit
