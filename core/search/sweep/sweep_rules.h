#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/search/sweep/sweep_lines.h"

// Stored results may come from other rules than this program's. One file never holds results of two versions that disagree.
namespace netsplit::search {

/// The corrections that can change a result of this sweep, in any variant.
Corrections corrections_since(const SweepHeader& stored);

/// One line about other rules that may have given these results. Empty when today's rules are known to give the same ones.
std::string rules_warning(const SweepHeader& stored);

/// Finds out whether today's rules give the stored results, before others join them. A correction may change one seed in
/// thousands, so all trials are replayed. Keeps 16 bytes for each, and none when the header alone settles it.
class StoredResults {
 public:
  explicit StoredResults(SweepHeader stored);

  /// Whether other rules may have given the results.
  bool in_doubt() const { return in_doubt_; }
  void add(const TrialResult& result);
  std::uint64_t to_replay() const { return digests_.size(); }
  /// The first result that today's rules don't give, as a refusal. `progress` gets the number of trials that were replayed.
  std::optional<InputError> replay(unsigned jobs, const std::function<void(std::uint64_t)>& progress) const;

 private:
  struct Digest {
    std::uint64_t trial = 0;
    std::uint64_t of_outcome = 0;
  };
  InputError refusal(std::uint64_t trial) const;

  SweepHeader header_;
  bool in_doubt_;
  std::vector<Digest> digests_;
  std::optional<std::uint64_t> corrected_trial_;  ///< One that is known to differ without a replay.
};

}  // namespace netsplit::search
