#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/options.h"
#include "core/text/json_tree.h"

// The config of some roles (contracts/property_names.h) may have "properties": the text of a .properties file, or a list of its
// lines. They take the place of the defaults, so the config's other fields win. Values of lines that are not modelled are never told.
namespace netsplit {

class RoleDraft;
struct PendingOptions;

/// Visits the options of a role, "properties" among them, with the values that these give. Refuses a bad one.
void visit_config(std::string_view role, RoleDraft& draft, const PendingOptions& config, Options& o);
/// A problem with an option, told of its line if that is where the value came from.
InputError problem_in_config(std::string_view role, const PendingOptions& config, const std::string& option,
                             const std::string& message);

/// A line that has no effect on the run.
struct UnusedSetting {
  static constexpr std::string_view kNotModelled = "not modelled";
  static constexpr std::string_view kUnknown = "unknown";
  static constexpr std::string_view kOfAnother = "of another role";
  std::string nodes;  ///< "b1..b3"
  std::string name;   ///< "?" for a line that doesn't look like a setting
  std::string_view why;
  std::string_view hint;  ///< the name that may be meant, or the other role
};
/// Of the scenario that was loaded from this text.
std::vector<UnusedSetting> unused_settings_in(std::string_view text);
/// A sentence for each, but one for all that some nodes don't model. What may be a mistake comes first.
std::vector<std::string> unused_settings_text(const std::vector<UnusedSetting>& unused);

/// Whether somebody who hands in this text means it as a .properties file.
bool looks_like_properties(std::string_view text);
/// Whether a scenario has nodes that read them.
bool takes_properties(std::string_view scenario);
/// The built-in scenario for those who have none that does.
std::string_view scenario_for_properties();

struct PastedProperties {
  std::string scenario;           ///< with the changes, and otherwise as it was written
  std::vector<Setting> changes;   ///< the same, one by one
  std::vector<std::string> told;  ///< "b1..b3: num.partitions, min.insync.replicas"
};
/// Gives each line of a file to the roles that have this setting, as a field of their config. Of the other lines only the names
/// are kept, in "properties". What the scenario meant to break, it means no longer. The result is not yet checked as a scenario.
Expected<PastedProperties> paste_properties(std::string_view scenario, std::string_view file);

}  // namespace netsplit
