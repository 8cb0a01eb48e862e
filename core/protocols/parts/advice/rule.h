#pragma once
#include <string_view>
#include <vector>

namespace netsplit {
struct WorldSpec;
}

// Each family has one table of rules. A row names a usual change, and says how to make it and what calls for it.
// core/protocols/README.md says how to add one.
namespace netsplit::advice {

struct FileCheck;
class Remedies;
struct Suspect;
using Suspects = std::vector<Suspect>;

/// Stands for every call policy: that of a role with `has_call_policy`, and that of each request step which calls another node.
inline constexpr std::string_view kCallers = "calls";

/// How a rule's change is made in a scenario. `cure` and the drill try it, and keep it only if it helps.
struct Fix {
  constexpr Fix() = default;
  /// Sets options of each node with this role: "prevote=true lease=*4". "*4" and "/20" are relative to the old count or duration,
  /// and "+3" raises a count to 3.
  constexpr Fix(std::string_view of_role, std::string_view new_options) : role(of_role), options(new_options) {}
  /// Adds nodes to each group with this role.
  constexpr Fix(std::string_view of_role, int count) : role(of_role), more_nodes(count) {}
  /// For a change that depends on the scenario.
  constexpr Fix(void (*function)(Remedies&)) : make(function) {}

  std::string_view role;
  std::string_view options;
  int more_nodes = 0;
  void (*make)(Remedies&) = nullptr;
};

/// Looks at each object of the user's files. Every command reports what it finds, even if no run shows any harm.
struct Check {
  std::string_view key;  ///< Only files that have this word are parsed for it.
  void (*look)(FileCheck&) = nullptr;
};

struct Rule {
  std::string_view id;      ///< A released name, unique in its family.
  const char* change = "";  ///< The pattern of a Message: "add a startupProbe to {}".
  const char* costs = "";
  Fix fix = {};
  /// Adds what `why` may blame.
  void (*suspect)(const WorldSpec&, Suspects&) = nullptr;
  Check check = {};
};

using RuleTable = std::vector<const Rule*>;

/// Joins the sections of a table. Their rows are constants, which may have further fields.
template <class... Sections>
RuleTable table_of(const Sections&... sections) {
  RuleTable table;
  const auto add = [&](const auto& section) {
    for (const Rule& rule : section) table.push_back(&rule);
  };
  (add(sections), ...);
  return table;
}

/// Those of all families, in the order of families.def.
const RuleTable& family_rules();
/// REQUIRES: the table has it.
const Rule& rule_with_id(const RuleTable& table, std::string_view id);

}  // namespace netsplit::advice
