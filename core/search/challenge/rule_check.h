#pragma once
#include <cstddef>
#include <optional>

#include "core/scenario/scenario.h"

// The mistakes of a challenge's author, with their places in the file. A player is never blamed for them.
// Both functions require that `rules` has a challenge.
namespace netsplit::challenge {

/// The first that concerns this level: in the given nodes, the parts, the requests, or the level itself.
std::optional<InputError> mistake_in_level(const Scenario& rules, std::size_t level);
/// The first that concerns any level.
std::optional<InputError> mistake_in_challenge(const Scenario& rules);

}  // namespace netsplit::challenge
