#pragma once
#include <cstddef>
#include <optional>

#include "core/scenario/scenario.h"

// The mistakes of a challenge's author, with their places in the file. A player is never blamed for them.
// All functions require that `rules` has a challenge.
namespace netsplit::challenge {

/// The first that concerns this level: in the given nodes, the parts, the requests, or the level itself.
std::optional<InputError> mistake_in_level(const Scenario& rules, std::size_t level);
/// The first that concerns any level.
std::optional<InputError> mistake_in_challenge(const Scenario& rules);
/// Why the scenario's own nodes are against its rules. Only in the author's file is that the author's mistake.
std::optional<InputError> mistake_in_first_design(const Scenario& rules);

}  // namespace netsplit::challenge
