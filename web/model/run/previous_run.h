#pragma once
#include <vector>

#include "core/scenario/scenario.h"
#include "core/sim/command.h"

namespace netsplit {

/// The run that was open before this one, with enough to simulate it again for a comparison.
struct PreviousRun {
  Scenario scenario;
  std::vector<PlacedCommand> commands;
  Time reached{};
};

}  // namespace netsplit
