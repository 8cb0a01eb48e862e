#pragma once
#include "core/checkers/transactions/transactions.h"

namespace netsplit::checkers {

/// Tries once to replay the transactions as the level allows, about in the order of their answers. True proves that the level holds.
/// False says nothing: then check_transactions has to decide, which takes several times as long. It gives up on a history in
/// which a value is written twice, also to different keys.
bool replays(const TransactionHistory& history, Isolation level, Keeps keeps);

}  // namespace netsplit::checkers
