#pragma once
#include <cstdint>
#include <optional>

#include "core/search/seed_result.h"
#include "core/search/trial.h"

namespace netsplit::homework {

/// The seeds with which exercises are graded. Students test with those from 1 on.
struct GradingSeeds {
  std::uint64_t first = 1;
  std::optional<std::uint64_t> count = {};  ///< Nothing: as many as each exercise says.
};

/// Tests a solution in slices, until a seed does not pass.
class SolutionCheck {
 public:
  /// REQUIRES: the scenario is an exercise, with the solution as its program.
  SolutionCheck(Scenario scenario, const GradingSeeds& seeds);
  /// The result that decides; nothing while there is more to do.
  std::optional<search::SeedResult> advance(std::uint64_t events);

  std::size_t percent() const { return static_cast<std::size_t>(100 * (next_seed_ - first_) / (end_ - first_ + 1)); }

 private:
  Scenario scenario_;
  std::uint64_t first_;
  std::uint64_t next_seed_;
  std::uint64_t end_;
  std::optional<search::Trial> trial_;
};

}  // namespace netsplit::homework
