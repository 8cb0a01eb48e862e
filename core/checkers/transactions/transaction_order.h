#pragma once
#include <vector>

#include "core/checkers/transactions/transactions.h"

// The dependencies between transactions that follow from who ran them and when, whatever they read and wrote.
namespace netsplit::checkers {

/// Each transaction that may be committed follows the last committed one of its process. One whose outcome is unknown precedes
/// nothing, since it may take effect after what its process did next.
void add_process_order(const TransactionHistory& history, std::vector<Dependency>& dependencies);

/// Each transaction that may be committed follows those that had committed before it was invoked. Edges that others imply are left out.
void add_realtime_order(const TransactionHistory& history, std::vector<Dependency>& dependencies);

}  // namespace netsplit::checkers
