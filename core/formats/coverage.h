#pragma once
#include <span>
#include <string>

#include "core/checkers/history/history.h"
#include "core/checkers/transactions/transactions.h"

// A history tests nothing if a store that ignores every update could have given the same answers.
namespace netsplit {

/// Why no answer tested an update; empty when one did. `failed`: the calls that are no part of the history.
/// `preloaded`: objects do not start empty, so a read that finds a value need not have seen an update.
std::string why_nothing_to_judge(const checkers::History& history, std::span<const checkers::Call> failed,
                                 bool preloaded);
std::string why_nothing_to_judge(const checkers::TransactionHistory& history, bool preloaded);

}  // namespace netsplit
