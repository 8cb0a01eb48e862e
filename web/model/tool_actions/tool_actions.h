#pragma once
#include <vector>

#include "web/model/actions/actions.h"
#include "web/model/draw/drawing.h"
#include "web/model/sweep/cures.h"
#include "web/model/sweep/sweeper.h"

namespace netsplit {

/// Starting a system of one's own, and changing the one that is being drawn.
std::vector<Action> drawing_actions(const ActionContext& here, const Drawing& drawing);
/// What can be done to the sweep, and the first runs that broke a claim in it.
std::vector<Action> actions_on(const Sweeper& sweeper);
/// Stopping or resuming a search that is under way, and then opening the run with each cure that was found.
std::vector<Action> actions_on(const Cures& cures);

}  // namespace netsplit
