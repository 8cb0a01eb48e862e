#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/scenario/script_places.h"

// Adds commands to the "faults" of a scenario's text, and removes them.
namespace netsplit {

/// The scenario's text without this command of its script, and without what would have ended it by itself. Whatever else its
/// author wrote stays as it is, unless the command comes from "compare": then that is written out.
std::string without_scripted(const Scenario& scenario, std::size_t command);

/// When a command that was given by hand stands in a script: what is done by hand comes after what has happened by then, a line of the
/// script before what is due then.
inline Time time_in_script(const PlacedCommand& placed) {
  return placed.steps == 0 ? placed.at : placed.at + Duration{1};
}

/// Its text with what was done by hand as further lines of "faults". Each comes a nanosecond later, after all
/// that had happened by then; else the run is the same. REQUIRES: none of them names a message.
std::string with_scripted(const Scenario& scenario, const std::vector<PlacedCommand>& commands);

}  // namespace netsplit
