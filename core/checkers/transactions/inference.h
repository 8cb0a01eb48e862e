#pragma once
#include <string>
#include <vector>

#include "core/checkers/transactions/transactions.h"

namespace netsplit::checkers {

/// What a transaction left behind in a key.
struct VersionWriter {
  std::uint32_t transaction;
  Atom value;
};
/// What a transaction found there; kNothing: nobody had written it.
struct VersionRead {
  std::uint32_t transaction;
  Atom value;
};

/// A key whose versions have more than one order as far as the reads tell by themselves: a register with several writers, or
/// a list of which nobody read the end.
struct OpenKey {
  Atom name = kNothing;
  std::vector<VersionWriter> writers;  ///< by value
  std::vector<VersionRead> reads;
  bool several_sources = false;  ///< somebody read what more than one may have written
};

/// What a history of transactions tells without a doubt.
struct Inferred {
  std::vector<Dependency> dependencies;  ///< between transactions that are or may be committed
  std::vector<AnomalyFound> anomalies;   ///< those that show without a cycle
  std::vector<OpenKey> keys;
  std::vector<std::uint8_t>
      certain;          ///< by transaction: it is committed: it says so, or somebody read what it alone wrote
  std::string unclear;  ///< why the dependencies are not all, if so
};

/// Reads the order of versions out of the lists that were read, and of registers who saw whose write.
Inferred infer(const TransactionHistory& history);

}  // namespace netsplit::checkers
