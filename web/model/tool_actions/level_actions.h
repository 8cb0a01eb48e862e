#pragma once
#include "web/model/actions/actions.h"
#include "web/model/draw/drawing.h"

namespace netsplit {

/// How the player of a challenge can go on, the main way first. REQUIRES: the scenario has a challenge.
std::vector<Action> level_actions(const Scenario& design, const Drawing& drawing);

}  // namespace netsplit
