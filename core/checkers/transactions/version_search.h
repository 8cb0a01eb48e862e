#pragma once
#include <cstdint>
#include <span>
#include <vector>

#include "core/checkers/linearizability/linearizability.h"
#include "core/checkers/transactions/dependency_graph.h"
#include "core/checkers/transactions/inference.h"

namespace netsplit::checkers {

/// Transactions that must be put in order, with what is certain of them.
struct OrderProblem {
  /// serializable: one after another. snapshot_isolation: each reads what is there when it begins, and of two that write
  /// the same key one ends before the other begins. read_committed: nobody reads what comes later.
  Isolation isolation = Isolation::serializable;
  std::span<const Dependency> dependencies;
  Kinds kinds = 0;  ///< of the dependencies, those that the order must keep to. REQUIRES: they have no cycle.
  std::span<const OpenKey> keys;
  std::span<const std::uint8_t> certain;  ///< by transaction: whether it surely happened
  std::span<const Moment> began;          ///< by transaction: about when, which is where the search begins
  std::span<const Moment> ended;
};

struct OrderFound {
  Answer answer = Answer::unknown;  ///< whether an order exists
  std::uint64_t steps = 0;          ///< taken
  std::vector<std::uint32_t> core;  ///< broken: transactions that have no order, whatever the others do
  std::size_t open = 0;             ///< unknown: choices that the best order so far does not settle
  std::vector<Atom> keys;           ///< unknown: of these keys
};

/// Who wrote this value to the key.
std::span<const VersionWriter> writers_of(const OpenKey& key, Atom value);

/// Looks for an order of the transactions in which every read sees the last version before it, as Cobra (Tan and others,
/// OSDI 2020) does for serializability and Viper (Zhang and others, EuroSys 2023: a transaction is its beginning and its
/// end) for snapshot isolation. Which of two versions came first is asked only where an order that was found gives a read
/// something else than what it saw.
OrderFound find_order(const OrderProblem& problem, Budget budget);

}  // namespace netsplit::checkers
