#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/protocols/drill.h"
#include "core/scenario/scenario.h"

namespace netsplit::drill {

/// The name of a scenario that is in no file of the user's.
inline constexpr std::string_view kGeneratedScenario = "drill-scenario.json";

/// What the user gave.
struct Sources {
  /// A scenario in JSON. Without text, the files go into the scenario of their importer.
  UserFile scenario;
  bool scenario_is_a_file = false;  ///< false if it is built in, or came from a link, from YAML or from traces
  std::vector<UserFile> files;
  std::vector<Setting> settings;
  int seeds = 0;  ///< 0: as many as the families ask for
  /// By name, the files whose bytes on disk differ from their decoded text.
  std::map<std::string, std::string> stored_bytes = {};
  /// A patch can make one needless, so plan_drill does not ask `unused_override`.
  std::vector<Override> overrides = {};
  std::vector<Assumption> assumed = {};  ///< in making the scenario from traces
};

/// The runs of a drill, as plain values that may go to another thread.
struct Script {
  std::string scenario;  ///< with probing clients and without faults; `until` leaves room for the longest run
  Duration settled{};
  std::uint64_t first_seed = 1;
  std::vector<std::string> ignored_claims;
  std::vector<std::string> ignored_subjects;
  std::vector<DrillFault> faults;  ///< the first is no fault at all
};

/// The scenario in which a fault of the script happens.
std::string scenario_with(const Script& script, const DrillFault& fault);
LoadOptions options_for(const DrillFault& fault, std::uint64_t seed);

struct Plan {
  Script script;
  int seeds = 1;
  std::vector<Assumption> assumptions;
  std::vector<std::string> notes;
  std::string caveat;  ///< as in DrillSetup
  std::vector<std::string> unknown;
  std::vector<const Drill*> families;    ///< those that own a node
  std::shared_ptr<const World> settled;  ///< with the first seed
};

/// The error's path begins with the name of the file at fault.
Expected<Plan> plan_drill(const Sources& sources);

/// Files with the same answer can be drilled together, and "*" goes with any. Empty for a file that no family drills.
std::string_view group_of_file(std::string_view text);

}  // namespace netsplit::drill
