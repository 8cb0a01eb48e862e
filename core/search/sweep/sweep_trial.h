#pragma once
#include <cstdint>
#include <vector>

#include "core/search/figures.h"
#include "core/search/sweep/sweep_lines.h"
#include "core/search/trial.h"

namespace netsplit::search {

/// One trial of a sweep, in slices.
class SweepTrial {
 public:
  /// `header` and `scenario`, which is that of the trial's variant and has its seed, outlive it.
  SweepTrial(const SweepHeader& header, const Scenario& scenario, std::uint64_t number);

  /// Goes on for about so many events; true when it is over and judged.
  bool advance(std::uint64_t events);
  /// REQUIRES: advance has returned true.
  TrialResult result() const;

 private:
  const SweepHeader& header_;
  const Scenario& scenario_;
  std::uint64_t number_;
  FigureWatch watch_;
  std::vector<Time> moments_;
  std::size_t next_ = 0;  ///< of moments_
  Trial trial_;           ///< last: it records into what stands above
};

}  // namespace netsplit::search
