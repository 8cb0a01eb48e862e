#pragma once
#include "core/timeline/group_periods.h"

// The periods in which the requests of a group succeed, but take far longer than at other times of the run.
namespace netsplit::group_periods {

/// REQUIRES: the outages have been found, since the requests that they held up are slow, too.
void find_slow_periods(GroupPeriods& found);
/// A long tail, or a lasting slowdown below the limits of find_slow_periods. Adds nothing beside an alarm.
void find_mild_slowness(GroupPeriods& found);

}  // namespace netsplit::group_periods
