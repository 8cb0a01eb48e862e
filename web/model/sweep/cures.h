#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/search/cure/cure_slices.h"
#include "web/model/sweep/redraw_throttle.h"
#include "web/model/sweep/trial_workers.h"

namespace netsplit {

/// "What would have saved us?": the usual cures, tried on a run and on others like it. Workers do it beside the app; where
/// there are none, each frame does a share.
class Cures {
 public:
  static constexpr std::uint64_t kSeeds = 100;  ///< that a cure which is worth it is tried with
  static constexpr std::size_t kMost = 6;       ///< cures that are told

  explicit Cures(Platform& platform) : platform_(platform), workers_(platform) {}

  /// Looks for what would have saved this run, and forgets what was found for another one. `opened`: what the reader sees, where
  /// commands by hand are not yet a part of it.
  void begin(const Scenario& scenario, const Scenario& opened);
  /// The workers are needed for something else, or the reader has had enough for now.
  void stop();
  void go_on();
  void forget();
  /// Another run was opened. What was found stays as long as it is the run that was to be saved, or is one that a cure saved.
  void follow(const Scenario& scenario);

  /// Results of a worker, one in each line. True when all is known.
  bool take(unsigned worker, std::string_view lines);
  void fail(std::string_view why);
  /// A frame's share, where there are no workers. True when all is known.
  bool advance();
  /// advance() has something to do.
  bool needs_frames() const { return running_ && slices_; }
  /// Workers have told something, and it was some time ago that something was shown.
  bool has_news(double now) const { return running_ && seen_.is_due(search_->runs(), now); }
  /// A frame comes: best() is what is known by now.
  void shown(double now);

  struct Found {
    const search::Tried* cure;
    std::string measured;  ///< what it cost in the runs (search::measured_costs)
  };

  /// Null before it is begun.
  const search::CureSearch* search() const { return search_.get(); }
  /// The best of those that help, as far as is known.
  const std::vector<Found>& best() const { return best_; }
  bool running() const { return running_; }
  bool finished() const { return search_ && !search_->round(); }
  /// Why it cannot go on; empty when it can.
  const std::string& complaint() const { return complaint_; }
  /// What was found, in sentences: the best cure first.
  std::vector<std::string> lines() const;

 private:
  bool look();

  Platform& platform_;
  TrialWorkers workers_;
  std::unique_ptr<search::CureSearch> search_;
  std::unique_ptr<search::CureSlices> slices_;  ///< null where there are workers
  std::vector<Found> best_;                     ///< of search_
  std::vector<std::string> texts_;              ///< of all scenarios whose runs these cures are about
  RedrawThrottle seen_;
  bool running_ = false;
  std::string complaint_;
};

}  // namespace netsplit
