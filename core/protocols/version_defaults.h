#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "core/protocols/preset.h"
#include "core/sim/host.h"

// A scenario's version chooses the defaults of ordinary options, and nothing else. No role asks for it. The structs have the defaults
// of the newest version, and the loader writes those of an earlier one over them.
namespace netsplit {

/// The newest one.
inline constexpr std::uint64_t kScenarioVersion = 3;
/// In earlier ones, RoleEntry::machine does not apply.
inline constexpr std::uint64_t kFirstVersionWithRoleMachines = 3;

/// A default that the versions up to `last_version` have. Its `real_value` is today's.
struct OldDefault {
  std::uint64_t last_version = 0;
  UnrealisticDefault setting;
};

/// Those of this version, in the order in which later versions replaced them.
std::span<const OldDefault> old_defaults(std::uint64_t version);

/// The version that a scenario's JSON states; 1 if it states none that exists.
std::uint64_t scenario_version(std::string_view text);

/// A built-in scenario as it was under rules older than kFirstRulesWithVersion2, whose links hold only its name.
/// REQUIRES: its scenario_version is later.
std::string as_version_1(std::string_view text);
inline constexpr std::uint32_t kFirstRulesWithVersion2 = 5;

/// What Transport::by_role stands for.
Transport transport_of(std::string_view role);

}  // namespace netsplit
