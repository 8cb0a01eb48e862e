#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/sim/world.h"

// The rules are all that decides the records and verdicts of a run. A change to them that alters an existing run is a correction:
// it raises kRulesVersion, and gets an entry in corrections.def and a row in core/link/UPGRADING.md.
namespace netsplit {

inline constexpr std::uint32_t kRulesVersion = 7;

/// The version of the rules that a link or a sweep states. Those of the first two releases state none: they are of version 1 or 2.
using StatedRules = std::optional<std::uint32_t>;

struct Correction {
  enum class Changes : std::uint8_t {
    records,
    verdicts,  ///< alone: the records stay the same, so no hash shows the change
  };
  unsigned number = 0;
  std::uint32_t since = 0;  ///< The first version of the rules that has it.
  Changes changes = Changes::records;
  /// It can change only runs with one of these roles, separated by spaces; "a" also stands for "a.b". Empty: any role.
  std::string_view roles;
  std::string_view rule;  ///< The corrected rule, as a clause.
  /// A further condition on the runs that it can change; null for none.
  bool (*applies)(const WorldSpec&, std::span<const PlacedCommand>) = nullptr;
};

/// All corrections, in order of their numbers.
std::span<const Correction> corrections();

using Corrections = std::vector<const Correction*>;

/// The corrections that can make this run differ from what it was under those rules. It lists too many rather than too few.
Corrections corrections_since(StatedRules rules, const WorldSpec& spec, std::span<const PlacedCommand> commands = {});

/// Whether `state_hash` is the World::hash that a release gave to a run which a correction is known to have changed.
bool is_corrected_run(std::uint64_t state_hash);

/// "(3) a rule; (7) another rule". `translate`, if given, is applied to each rule.
std::string corrections_text(const Corrections& listed, std::string_view (*translate)(std::string_view) = nullptr);

}  // namespace netsplit
