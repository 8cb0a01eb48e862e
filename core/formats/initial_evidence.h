#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/checkers/history/history.h"
#include "core/checkers/transactions/transactions.h"

namespace netsplit {

/// What a history suggests about the first values of its registers.
struct InitialEvidence {
  /// Keys of which a read of 0 may have seen the first value.
  std::vector<checkers::Atom> zero_keys;
  /// Nothing else explains those reads: nobody tries to write 0 to these keys, and no key is ever read as empty.
  bool zero_is_only_explanation = false;

  struct EarlyRead {
    checkers::Atom key = checkers::kNothing;
    checkers::Atom value = checkers::kNothing;
    std::uint64_t line = 0;
  };
  /// The first read of a value other than 0 from a key that nobody had tried to write.
  std::optional<EarlyRead> early_read;
  /// Such reads of values that nobody ever tries to write, one for each key. None if some key is read as empty, which shows how
  /// keys start.
  std::vector<EarlyRead> unwritten;
};

InitialEvidence initial_evidence(const checkers::History& history, std::span<const checkers::Call> failed);
InitialEvidence initial_evidence(const checkers::TransactionHistory& history);

}  // namespace netsplit
