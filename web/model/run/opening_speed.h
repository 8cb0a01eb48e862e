#pragma once
#include "core/scenario/scenario.h"

namespace netsplit {

/// How many virtual seconds pass in a real one at first. Where the scenario doesn't say, all of it takes a minute; lessons, which
/// set their own pace, begin in slow motion.
double opening_speed(const Scenario& scenario);

}  // namespace netsplit
