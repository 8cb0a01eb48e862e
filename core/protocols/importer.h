#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include <memory>
#include "core/contracts/input_caveat.h"
#include "core/protocols/assumptions.h"
#include "core/text/json_tree.h"
#include "core/text/patch.h"

// The one way in for files that users bring. Families list their importers in family.cpp; the command line, paste and drop all ask
// that list. README.md says how to add one.
namespace netsplit {

class Options;
class Role;
class RoleDraft;
struct ApplicationModel;

/// A file as the user wrote it.
struct UserFile {
  std::string name;  ///< Its path; empty for a text without one.
  std::string text;
};

/// A scenario into which files are imported, and the report of what was done to it.
struct Imported {
  std::string scenario;                 ///< its text, with the author's layout; not yet checked by the loader
  Patch changes = {};                   ///< the same edits one by one, for a link to a built-in scenario
  std::vector<std::string> taken = {};  ///< lines that say what will take effect
  std::vector<Assumption> assumed = {};
  std::vector<std::string> notes = {};  ///< sentences that only report what was done
  std::vector<Override> overrides = {};
  /// Null unless the files describe an application (application.h).
  std::shared_ptr<const ApplicationModel> application = {};

  /// Adds an assumption, once. If it has a value and is `stated`, the caller must use that. The result is valid until the next call.
  /// REQUIRES: a table has this id.
  Assumption& assume(std::string_view id, std::vector<std::string> arguments = {}, std::string_view subject = {});
  /// Withdraws what a later step has replaced. Returns whether it was assumed.
  bool retract(std::string_view id);
  void note(std::string sentence);
  /// Goes on with the result of an import into this scenario.
  void append(Imported later);
  /// Writes the denied statements into the scenario, so that its links have them, too.
  std::optional<InputError> store_denials();
  /// The assumptions and then the notes, for people to read.
  std::vector<std::string> lines() const;

  void remove(const std::string& path);
  /// Sets a field. Returns false and changes nothing if the scenario has no room for it.
  [[nodiscard]] bool set(const std::string& path, const std::string& json);
  /// Removes `expect.broken`: a claim that the scenario was written to break is a finding with the user's files.
  void drop_expected_failures();
};

struct ImportError {
  std::size_t file = 0;  ///< index of the file that has the mistake
  InputError error;      ///< its path is a place in the file, "line 3"; empty for the file as a whole
};

/// What a scenario holds of imported files that has no effect on the run. Never a value, which may be a secret.
struct IgnoredInput {
  std::vector<std::string> lines;     ///< everything, for reports
  std::string json;                   ///< the same as a JSON value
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

struct Importer {
  /// How sure an importer is that a text is its kind of file. The surest one gets it.
  enum class Match : std::uint8_t { no, likely, certain };
  /// The forms in which a scenario may hold such a file, besides one string.
  enum class Form : std::uint8_t {
    lines,      ///< an array of lines
    documents,  ///< an array of lines, or of JSON objects
  };

  std::string_view name;  ///< of the flag --NAME, and of the text option in which roles hold such files
  std::string_view help;  ///< of the flag
  Form form = Form::lines;
  std::string_view scenario;  ///< the built-in scenario that takes the files when there is no other that accepts them
  std::string_view needs;     ///< what a scenario needs to accept them, for errors: "found a scenario without ..."

  Match (*recognise)(std::string_view file);
  /// Whether a scenario, given as text, has nodes that such files can go to.
  bool (*accepts)(std::string_view scenario);
  /// Puts files into a scenario that accepts them. Keeps no value that has no effect, since it may be a secret.
  std::optional<ImportError> (*add)(std::span<const UserFile> files, Imported& into);
  /// Looks at a loaded scenario, so that it also covers what was written there by hand or came in a link.
  IgnoredInput (*ignored)(std::string_view scenario, std::span<const Role> roles);

  std::string_view title;            ///< of the page's notice when something was taken
  std::string_view title_unchanged;  ///< and when nothing was
  std::string_view ignored_heading;  ///< above IgnoredInput::lines
  std::string_view ignored_field;    ///< the name of IgnoredInput::json in a report

  std::span<const AssumptionKind> assumptions = {};  ///< its own, and those of its family's drill
  /// Whether these overrides are a reason to call `add` without any file. May be null.
  bool (*needs_no_file)(std::span<const Override> overrides) = nullptr;

  // Only for files whose lines are the options of roles. Both return false or nothing for a role that reads no such file.
  /// Visits a role's options with the values of the file in its config as their defaults. Refuses a bad value.
  bool (*visit_options)(std::string_view role, RoleDraft& draft, const PendingOptions& config, Options& o) = nullptr;
  /// The line of that file from which an option has its value: "line 2, acks".
  std::optional<std::string> (*origin)(std::string_view role, const PendingOptions& config,
                                       std::string_view option) = nullptr;
};

/// Those of all families, in the order of families.def. Files of several kinds are imported in this order.
std::span<const Importer* const> importers();
/// Null if there is none with this name.
const Importer* find_importer(std::string_view name);
/// The importer for a file that came without a flag; null if none recognises it.
const Importer* importer_for(std::string_view file);

inline bool takes_overrides_alone(const Importer& importer, const Imported& into) {
  return importer.needs_no_file && importer.needs_no_file(into.overrides) && importer.accepts(into.scenario);
}

/// Imports decoded texts into a scenario. Never throws, whatever the texts. If the scenario does not accept them, the error's path is
/// a place in the scenario.
std::variant<Imported, ImportError> import_files(const Importer& importer, std::string_view scenario,
                                                 std::span<const UserFile> files,
                                                 std::span<const Override> overrides = {});
/// The same for one file.
Expected<Imported> import_file(const Importer& importer, std::string_view scenario, std::string_view file,
                               std::string_view name = {});
/// Importer::add for files that are independent of each other. `add` may refuse (core/text/refusal.h).
std::optional<ImportError> add_each(std::span<const UserFile> files, Imported& into,
                                    void (*add)(std::string_view file, Imported& into));

/// Whether the text option with this name may also be written as an array of lines or of objects.
bool holds_documents(std::string_view option);
/// Visits the options of a role, with the defaults that a file in its config gives them. Refuses a bad value in that file.
void visit_config(std::string_view role, RoleDraft& draft, const PendingOptions& config, Options& o);
/// The path of an error about an option that an import has set.
std::string imported_place(std::size_t line, std::string_view option);
/// The last file that has the error's imported_place; null for any other error.
const UserFile* file_with_error(std::span<const UserFile> files, const InputError& error);
/// The error for a problem with an option. It names the line of the file if the value came from one.
InputError problem_in_config(std::string_view role, const PendingOptions& config, const std::string& option,
                             const std::string& message);

}  // namespace netsplit
