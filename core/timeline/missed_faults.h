#pragma once
#include <string>
#include <vector>

#include "core/sim/world.h"

// A step of the script that hits nothing leaves a run that tested less than its author thinks.
namespace netsplit {

/// So far.
bool has_missed_fault(const World& world);
/// A sentence for each of the first few, and one that counts the others: "A fault at 1 s did nothing, because ...".
std::vector<std::string> missed_fault_lines(const World& world);

}  // namespace netsplit
