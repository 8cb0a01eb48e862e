#pragma once
#include <cstdint>
#include <functional>
#include <vector>

#include "core/search/sweep/sweep_lines.h"

namespace netsplit::search {

/// Runs trials of a sweep, one at a time. Belongs to one thread: it holds scenarios of its own.
class TrialRunner {
 public:
  /// REQUIRES: the plan has no problem. `header` must outlive the runner.
  explicit TrialRunner(const SweepHeader& header);
  TrialResult run(std::uint64_t trial);

 private:
  const SweepHeader& header_;
  std::vector<Scenario> scenarios_;  ///< One for each variant.
};

/// Runs the trials of the header's shard from the nth on, on `jobs` threads. `take` gets the results on the calling thread, in
/// order of trials. Any thread may call `stop`; once it returns true, the running trials are finished and delivered, so the results
/// have no gap. Returns how many trials of the shard are done, including the first `nth`. WebAssembly ignores `jobs`.
std::uint64_t run_sweep(const SweepHeader& header, std::uint64_t nth, unsigned jobs,
                        const std::function<void(const TrialResult&)>& take, const std::function<bool()>& stop);

}  // namespace netsplit::search
