#pragma once
#include <string>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/sim/world.h"

// A step of the script that hits nothing leaves a run that tested less than its author thinks.
namespace netsplit {

/// So far.
bool has_missed_fault(const World& world);
/// A sentence for each of the first few, and one that counts the others: "A fault at 1 s did nothing, because ...".
std::vector<std::string> missed_fault_lines(const World& world);

/// The same of a run that is over, with the steps that were due too late. A run that was ended before the scenario's own end has none
/// of those, and neither has a step whose first command came in time.
bool has_missed_fault(const Scenario& scenario, const World& world);
std::vector<std::string> missed_fault_lines(const Scenario& scenario, const World& world);

}  // namespace netsplit
