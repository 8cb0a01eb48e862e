#pragma once
#include <string>
#include <vector>

#include "core/sim/world.h"

namespace netsplit {

/// By node: the name of its account, or nothing for one outside of all. Empty unless the nodes are in two or more accounts.
std::vector<std::string> account_labels(const World& world);

}  // namespace netsplit
