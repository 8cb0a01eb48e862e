#pragma once
#include <string>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/text/datum.h"

// What reports say of the files that users bring (core/protocols/importer.h).
namespace netsplit::cli {

/// Prints the lines of imported files that could change the answer.
void print_caveats(const Scenario& scenario);
/// Prints what a limit has cut off the input. `print_caveats` does that too.
void print_input_limits(const InputReview& review);
/// What is wrong in imported files, such as a monitor that scrapes nothing.
std::vector<std::string> input_warnings(const Scenario& scenario);
/// Prints what the scenario holds of imported files that has no effect.
void print_ignored_input(const Scenario& scenario);
/// For a JSON report: a field for each importer that has something to list.
Datum ignored_input(const Scenario& scenario);

}  // namespace netsplit::cli
