#pragma once
#include <cassert>
#include <chrono>
#include <vector>

#include "web/model/run/prepared_run.h"

namespace netsplit {

/// A run that is simulated in the background, a slice in each frame, until it can replace the one on the screen.
class BackgroundRun {
 public:
  /// The commands given by hand. The first `placed` of them keep their exact position among the events, because the run
  /// is the same that far. The others are issued at their time, if they mean the same in another run.
  struct ByHand {
    std::vector<PlacedCommand> commands;
    std::size_t placed = 0;
  };
  BackgroundRun(std::shared_ptr<const OpenedScenario> of, ByHand by_hand, Time until);

  /// Simulates for at most `budget`. True when the whole run is simulated and stands at the moment `at`.
  bool go_on(Time at, std::chrono::microseconds budget);
  /// 0 to 1.
  double progress() const;
  const std::shared_ptr<const OpenedScenario>& of() const { return run_.of; }
  const PreparedRun& so_far() const { return run_; }
  /// REQUIRES: go_on has returned true.
  PreparedRun take() {
    assert(made_);
    return std::move(run_);
  }

 private:
  bool make_more();

  PreparedRun run_;
  std::vector<PlacedCommand> to_be_done_;
  std::size_t done_ = 0;
  Time until_;
  bool made_ = false;
};

}  // namespace netsplit
