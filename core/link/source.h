#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/link/link.h"
#include "core/scenario/scenario.h"
#include "core/text/datum.h"

namespace netsplit {

struct Imported;
struct Importer;

/// What was asked to run: the scenario, and what a link adds to it.
struct Source {
  Scenario scenario;
  std::optional<Link> link;
};

/// For a run that is to go on until then. If that is after the scenario's end, objectives without an end of their own are judged there.
std::optional<InputError> extend_objectives(Source& source, std::optional<Time> until);

/// Whether this is a link, or an address with one.
bool is_link(std::string_view what);
/// A link, or the name of a built-in scenario. What `options` ask for comes before what the link says.
Expected<Source> open_named(const std::string& what, const LoadOptions& options);
/// Whether the text is meant as a scenario in JSON or YAML, even if it has mistakes. Ask importer_of_text first.
bool is_scenario_text(std::string_view text);
/// The importer that recognises the text; null if there is none, or if the text is a scenario that merely holds such lines.
const Importer* importer_of_text(std::string_view text);
/// Passes files from one importer to another, where those of two kinds have to be read together for this scenario.
void join_importers(std::span<const Importer*> of_files, const Datum& scenario);
/// For a file whose kind was only guessed: the error that keeps it from an all-clear, if it is not understood.
std::optional<InputError> refusal_of_guess(const Importer& importer, const Imported& imported);

/// Opens the text of a file: a scenario in JSON or YAML, which gets this name; a link, which the page saves as a file when it is too long
/// for a chat; or a file that an importer recognises, which goes into that importer's built-in scenario.
Expected<Source> open_text(const std::string& text, const std::string& name, const LoadOptions& options);

}  // namespace netsplit
