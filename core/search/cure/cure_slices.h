#pragma once
#include <memory>
#include <optional>

#include "core/search/cure/cure_search.h"
#include "core/search/sweep/sweep_trial.h"

namespace netsplit::search {

/// Runs the rounds of a search for cures on one thread that has other things to do.
class CureSlices {
 public:
  /// `search` outlives it, and takes results from nobody else.
  explicit CureSlices(CureSearch& search) : search_(search) {}

  /// Goes on for about so many events; true when all is known.
  bool advance(std::uint64_t events);

 private:
  CureSearch& search_;
  SweepHeader round_;
  std::uint64_t next_ = 0;  ///< trial of the round
  std::optional<Scenario> scenario_;
  std::unique_ptr<SweepTrial> trial_;
};

}  // namespace netsplit::search
