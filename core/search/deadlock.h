#pragma once
#include <vector>

#include "core/search/trial.h"

namespace netsplit::search {

/// The aims (`expect.eventually`) to which a run can't come any more that somebody has taken over. Their deadlines say
/// nothing there: time stands still, and nothing comes to be while nothing is done. What counts is what Liveness looks for
/// among all states, here in the one run that there is: it ends where nothing can happen any more, but for repairs; or
/// where it has been before, and nothing was put off in between that could happen all the time, so that it may go round
/// for ever (a livelock). Empty for any other run.
std::vector<Broken> deadlocks(const Scenario& scenario, const std::vector<PlacedCommand>& commands, Time until);

}  // namespace netsplit::search
