#pragma once
#include <string>

#include "core/checkers/transactions/transactions.h"

namespace netsplit::checkers {

/// The plain cause of a cycle in which an append was acknowledged, a later transaction shows the list without it, and no read
/// ever has it: "T1's append of 1 to x was acknowledged, but is missing from the list: ...". Empty for any other anomaly.
std::string lost_append(const TransactionHistory& history, const AnomalyFound& found);

}  // namespace netsplit::checkers
