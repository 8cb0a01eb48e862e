#include "core/search/cure/cure_slices.h"

namespace netsplit::search {

bool CureSlices::advance(std::uint64_t events) {
  if (!search_.round()) return true;
  if (!trial_) {
    if (next_ == 0) round_ = *search_.round();
    scenario_ = std::get<Scenario>(round_.plan.scenario_of(round_.plan.variant_of(next_)));
    scenario_->reseed(round_.plan.seed_of(next_));
    trial_ = std::make_unique<SweepTrial>(round_, *scenario_, next_);
  }
  if (!trial_->advance(events)) return false;
  const bool last = ++next_ == round_.plan.trials();
  search_.take(trial_->result());
  trial_.reset();
  if (last) next_ = 0;
  return !search_.round();
}

}  // namespace netsplit::search
