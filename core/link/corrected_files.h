#pragma once
#include "core/protocols/corrections.h"
#include "core/scenario/scenario.h"

namespace netsplit {

/// A scenario file states no version of the rules. But a copy of an earlier release's own file can be recognised by its nodes and
/// its lesson. If that file gives another run today, these corrections are why; for any other scenario there are none.
Corrections corrections_of_released_file(const Scenario& scenario);

}  // namespace netsplit
