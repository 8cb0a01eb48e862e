#pragma once
#include <span>

#include "core/checkers/transactions/version_search.h"

namespace netsplit::checkers {

/// Why transactions have no order: the fewest of them that have none, and, where the versions' order follows from who read
/// what, the cycle that it leads to. REQUIRES: find_order said of the problem, which keeps to `keeps`, that there is none,
/// and that `core` suffices for it.
AnomalyFound explain_no_order(const TransactionHistory& history, const OrderProblem& problem, Keeps keeps,
                              std::span<const std::uint32_t> core);

}  // namespace netsplit::checkers
