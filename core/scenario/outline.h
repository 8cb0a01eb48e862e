#pragma once
#include <string_view>

#include "core/scenario/scenario.h"

namespace netsplit {

/// What a list of scenarios shows: its texts, its lesson and what it expects. It has no roles and no faults, and cannot be run.
/// No family's code is needed for it, and what only that code would refuse is not found.
Expected<Scenario> load_outline(std::string_view text, std::string_view name);

}  // namespace netsplit
