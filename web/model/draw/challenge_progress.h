#pragma once
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"
#include "web/base/platform.h"

namespace netsplit {

/// What a win earns: 100 points at the budget, and 200 at half of it.
int points_of_win(double dollars, std::int64_t budget);

/// How far a player is in one challenge, in any of its editions. It reads the store each time, since another tab may play too.
/// The wins are stored under "wins/" as "1 LEVEL LEVEL ...", where 1 is the version of the format and levels count from 1.
/// The best points are stored under "points/" as "1 POINTS POINTS ...", with one number for each level.
class ChallengeProgress {
 public:
  /// `rules`: the challenge's original if it is at hand, or else a design.
  ChallengeProgress(Platform& platform, const Scenario& rules);

  /// Levels, from 0.
  std::set<std::size_t> wins() const;
  /// 0 if the level was never won, or before there were points.
  int best_points(std::size_t level) const;
  void note_win(std::size_t level, int points);
  /// The place of the player's design for the highest level, and of several the latest. Empty if no level was begun.
  std::string furthest_design() const;
  /// Under which it is stored.
  std::vector<std::string> keys() const { return {"wins/" + name_, "points/" + name_}; }

 private:
  std::vector<int> all_points() const;

  Platform& platform_;
  std::string name_;                ///< In the store.
  std::vector<std::uint64_t> ids_;  ///< Of all editions.
};

}  // namespace netsplit
