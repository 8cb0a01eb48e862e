#include "core/search/grading/solution_check.h"

#include <utility>
#include <vector>

namespace netsplit::homework {

SolutionCheck::SolutionCheck(Scenario scenario, const GradingSeeds& seeds)
    : scenario_(std::move(scenario)),
      first_(seeds.first),
      next_seed_(seeds.first),
      end_(seeds.first + seeds.count.value_or(scenario_.program->exercise->seeds)) {}

std::optional<search::SeedResult> SolutionCheck::advance(std::uint64_t events) {
  if (!trial_) {
    scenario_.reseed(next_seed_++);
    trial_.emplace(scenario_, std::vector<PlacedCommand>{}, scenario_.until);
  }
  if (!trial_->advance(events)) return std::nullopt;
  search::SeedResult result = search::seed_result(*trial_);
  trial_.reset();
  if (result.status == search::Status::holds && next_seed_ < end_) return std::nullopt;
  return result;
}

}  // namespace netsplit::homework
