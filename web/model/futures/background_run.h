#pragma once
#include <cassert>
#include <chrono>
#include <vector>

#include "web/model/run/prepared_run.h"

namespace netsplit {

/// A run that is made behind the one on the screen, a share in each frame, until it can take its place.
class BackgroundRun {
 public:
  /// What was done to a run by hand. As long as this is the same run, each command has its very place in it: the first
  /// `placed` of them. In another run it is done at its time, as far as that means the same there.
  struct ByHand {
    std::vector<PlacedCommand> commands;
    std::size_t placed = 0;
  };
  BackgroundRun(std::shared_ptr<const OpenedScenario> of, ByHand by_hand, Time until);

  /// Goes on for so long; true when all of it is made and stands at the moment `at`.
  bool go_on(Time at, std::chrono::microseconds budget);
  /// 0 to 1.
  double progress() const;
  const std::shared_ptr<const OpenedScenario>& of() const { return run_.of; }
  const PreparedRun& so_far() const { return run_; }
  /// REQUIRES: it is made.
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
