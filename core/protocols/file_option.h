#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/input_caveat.h"
#include "core/text/datum.h"
#include "core/text/input_error.h"
#include "core/text/json_tree.h"

// What the loader knows of the users' files that a scenario holds. It decides options and verdicts, so a family registers it with
// its roles, apart from the importer that puts the files there (importer.h).
namespace netsplit {

class Options;
class Role;
class RoleDraft;

/// What a scenario holds of imported files that has no effect on the run. Never a value, which may be a secret.
struct IgnoredInput {
  std::vector<std::string> lines;     ///< everything, for reports
  Datum json;                         ///< the same as a value for a report in JSON
  std::vector<std::string> warnings;  ///< those lines that may point to a mistake, such as a misspelt name
  std::size_t not_modelled = 0;       ///< how many other names there are
  std::vector<InputCaveat> caveats;   ///< those that could change the answer; reports put them first
};

/// Its lines without those that are caveats.
std::vector<std::string> harmless_lines(const IgnoredInput& ignored);

/// The config of a role in a scenario, before it is read.
struct PendingOptions {
  std::optional<Json> json;
  std::string path;
};

/// A text option in which roles hold one kind of file.
struct FileOption {
  /// The forms in which a scenario may hold such a file, besides one string.
  enum class Form : std::uint8_t {
    lines,      ///< an array of lines
    documents,  ///< an array of lines, or of JSON objects
  };

  std::string_view name;
  Form form = Form::lines;
  /// What the reader of a link learns of such files, as a noun phrase for the table of words.
  const char* shared;
  /// Looks at a loaded scenario, so that it also covers what was written there by hand or came in a link.
  IgnoredInput (*ignored)(const Datum& scenario, std::span<const Role> roles);

  // Only for files whose lines are the options of roles. Both return false or nothing for a role that reads no such file.
  /// Visits a role's options with the values of the file in its config as their defaults. Refuses a bad value.
  bool (*visit_options)(std::string_view role, RoleDraft& draft, const PendingOptions& config, Options& o) = nullptr;
  /// The line of that file from which an option has its value: "line 2, acks".
  std::optional<std::string> (*origin)(std::string_view role, const PendingOptions& config,
                                       std::string_view option) = nullptr;
};

/// Those of all families, in the order of families.def.
std::span<const FileOption* const> file_options();
/// Null if there is none with this name.
const FileOption* find_file_option(std::string_view name);

/// Whether the text option with this name may also be written as an array of lines or of objects.
bool holds_documents(std::string_view option);
/// Visits the options of a role, with the defaults that a file in its config gives them. Refuses a bad value in that file.
void visit_config(std::string_view role, RoleDraft& draft, const PendingOptions& config, Options& o);
/// The error for a problem with an option. It names the line of the file if the value came from one.
InputError problem_in_config(std::string_view role, const PendingOptions& config, const std::string& option,
                             const std::string& message);

}  // namespace netsplit
