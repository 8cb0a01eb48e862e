#pragma once
#include <cstdint>
#include <vector>

#include "core/search/figures.h"
#include "core/search/sweep/sweep_lines.h"
#include "core/search/trial.h"

namespace netsplit::search {

/// One trial of a sweep, which can be run a slice at a time.
class SweepTrial {
 public:
  /// `scenario` is the trial's variant with the trial's seed. It and `header` must outlive this object.
  SweepTrial(const SweepHeader& header, const Scenario& scenario, std::uint64_t number);

  /// Runs about this many events. Returns true when the trial is over and judged.
  bool advance(std::uint64_t events);
  /// REQUIRES: advance has returned true.
  TrialResult result() const;

 private:
  const SweepHeader& header_;
  const Scenario& scenario_;
  std::uint64_t number_;
  FigureWatch watch_;
  std::vector<Time> moments_;
  std::size_t next_ = 0;  ///< Index into moments_.
  Trial trial_;           ///< Declared last, because it records into watch_.
};

}  // namespace netsplit::search
