#include "core/protocols/importer.h"

#include <fmt/format.h>

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/protocols/family_tools.h"
#include "core/text/credentials.h"
#include "core/text/json_edit.h"
#include "core/text/line_edit.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"

namespace netsplit {

bool Imported::set(const std::string& path, const std::string& json) {
  const auto fits = [](std::string_view text) { return std::holds_alternative<JsonTree>(JsonTree::parse(text)); };
  auto changed = fits(json) ? with_value_at(scenario, path, json) : std::nullopt;
  if (!changed || !fits(*changed)) return false;
  scenario = std::move(*changed);
  changes.push_back({path, json});
  return true;
}

void Imported::remove(const std::string& path) {
  if (json_at(scenario, path).empty()) return;
  scenario = without_json(scenario, path);
  changes.push_back({path, {}});
}

void Imported::drop_expected_failures() {
  if (json_at(scenario, "/expect/broken").empty()) return;
  remove("/expect/broken");
  note("With your files, every claim should hold, even those that this scenario normally breaks.");
}

Assumption& Imported::assume(std::string_view id, std::vector<std::string> arguments, std::string_view subject) {
  for (std::string& argument : arguments) argument = one_line(argument, 500);
  Assumption added{
      find_assumption_kind(id), std::move(arguments), one_line(subject, 300), {}, stated_value(overrides, id, subject)};
  assert(added.kind);
  // A subject has one value, and may have several statements of one kind.
  for (Assumption& earlier : assumed)
    if (earlier.kind == added.kind && earlier.subject == added.subject &&
        (added.kind->check || earlier.arguments == added.arguments)) {
      earlier.arguments = added.arguments;
      return earlier;
    }
  return assumed.emplace_back(std::move(added));
}

bool Imported::retract(std::string_view id) {
  assert(find_assumption_kind(id));
  return std::erase_if(assumed, [&](const Assumption& assumption) { return assumption.id() == id; }) > 0;
}

void Imported::note(std::string sentence) {
  if (std::count(notes.begin(), notes.end(), sentence) == 0) notes.push_back(std::move(sentence));
}

void Imported::append(Imported later) {
  scenario = std::move(later.scenario);
  if (later.application) application = std::move(later.application);
  changes.insert(changes.end(), later.changes.begin(), later.changes.end());
  taken.insert(taken.end(), later.taken.begin(), later.taken.end());
  for (const Assumption& each : later.assumed) assume(each.id(), each.arguments, each.subject) = each;
  for (std::string& sentence : later.notes) note(std::move(sentence));
}

std::optional<InputError> Imported::store_denials() {
  const std::string path = path_to({}, kDeniedField);
  for (const Override& given : overrides) {
    const Assumption denial{given.kind, {}, given.subject, {}, stated_value(overrides, given.kind->id, given.subject)};
    if (!denial.is_denied()) continue;
    const std::string_view list = json_at(scenario, path);
    if (!set(path, with_json(list.starts_with('[') ? list : "[]", "/-", quoted_json(one_line(denial.name(), 90)))))
      return InputError{kAssumeOption, "found a scenario that has no room for this, expected a shorter one"};
  }
  return std::nullopt;
}

std::vector<std::string> Imported::lines() const {
  std::vector<std::string> all;
  for (const Assumption& assumption : assumed) all.push_back(assumption.line());
  for (const std::string& sentence : notes) all.push_back(one_line(sentence, 600));
  return all;
}

std::span<const Importer* const> importers() {
  static const std::vector<const Importer*> listed = [] {
    std::vector<const Importer*> all;
    for (const Family* family : families())
      for (const Importer* importer : tools_of(*family).importers) all.push_back(importer);
    return all;
  }();
  return listed;
}

const Importer* find_importer(std::string_view name) {
  for (const Importer* importer : importers())
    if (importer->name == name) return importer;
  return nullptr;
}

const Importer* importer_for(std::string_view file) {
  const Importer* best = nullptr;
  Importer::Match best_match = Importer::Match::no;
  for (const Importer* importer : importers()) {
    const Importer::Match match = importer->recognise(file);
    if (match <= best_match) continue;
    best = importer;
    best_match = match;
  }
  return best;
}

std::variant<Imported, ImportError> import_files(const Importer& importer, std::string_view scenario,
                                                 std::span<const UserFile> files, std::span<const Override> overrides) {
  if (!importer.accepts(scenario))
    return ImportError{0,
                       {"/nodes", fmt::format("found a scenario without {}, expected one such as {}", importer.needs,
                                              importer.scenario)}};
  Imported imported{.scenario = std::string(scenario), .overrides = {overrides.begin(), overrides.end()}};
  if (auto error = importer.add(files, imported)) {
    error->error.message = without_credentials(error->error.message);
    return std::move(*error);
  }
  return imported;
}

Expected<Imported> import_file(const Importer& importer, std::string_view scenario, std::string_view file,
                               std::string_view name) {
  const UserFile files[] = {{std::string(name), std::string(file)}};
  auto result = import_files(importer, scenario, files);
  if (const auto* failed = std::get_if<ImportError>(&result)) return failed->error;
  return std::get<Imported>(std::move(result));
}

std::optional<ImportError> add_each(std::span<const UserFile> files, Imported& into,
                                    void (*add)(std::string_view file, Imported& into)) {
  for (std::size_t i = 0; i < files.size(); ++i) {
    try {
      add(files[i].text, into);
    } catch (const Refusal& refusal) {
      return ImportError{i, refusal.error};
    }
  }
  return std::nullopt;
}

const UserFile* file_with_error(std::span<const UserFile> files, const InputError& error) {
  const std::string option = error.path.substr(error.path.rfind(' ') + 1);
  const UserFile* last = nullptr;
  for (const UserFile& file : files) {
    const std::vector<std::string_view> lines = lines_of_file(file.text);
    for (std::size_t i = 0; i < lines.size(); ++i)
      if (lines[i].find(option) != std::string_view::npos && error.path == imported_place(i + 1, option)) last = &file;
  }
  return last;
}

std::string imported_place(std::size_t line, std::string_view option) {
  if (line == 0) return fmt::format("the default or assumed {}", option);
  return fmt::format("line {} of the imported file, {}", line, option);
}

}  // namespace netsplit
