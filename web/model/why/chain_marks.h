#pragma once
#include <span>
#include <vector>

#include "core/search/why/why.h"
#include "web/model/run/chain_mark.h"

namespace netsplit {

/// One for each explanation of a period whose chain ends at a node.
std::vector<ChainMark> chain_marks(std::span<const search::Explanation> explanations);

}  // namespace netsplit
