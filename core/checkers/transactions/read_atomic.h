#pragma once
#include <cstdint>
#include <optional>

#include "core/checkers/transactions/transactions.h"

// What read atomic isolation adds to read committed: a transaction sees all writes of another, or none.
namespace netsplit::checkers {

/// The reader has seen a write of the writer, and a version of `key` that must be older than the writer's.
struct FracturedRead {
  std::uint32_t reader = 0;
  std::uint32_t writer = 0;
  Atom key = kNothing;
};

/// REQUIRES: the history keeps read committed, all keys begin empty, and no value is written twice to one key.
std::optional<FracturedRead> find_fractured_read(const TransactionHistory& history);

}  // namespace netsplit::checkers
