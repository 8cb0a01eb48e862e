#pragma once
#include "core/scenario/scenario.h"

namespace netsplit {

/// The initial speed, in virtual seconds per real second. Unless the scenario sets one, the whole run takes a minute.
/// Lessons set their own pace, and begin in slow motion.
double opening_speed(const Scenario& scenario);

}  // namespace netsplit
