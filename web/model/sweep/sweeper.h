#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/search/sweep/sweep_summary.h"
#include "web/model/sweep/redraw_throttle.h"
#include "web/model/sweep/sweep_choice.h"
#include "web/model/sweep/trial_workers.h"

namespace netsplit {

/// A sweep over the seeds of a scenario that workers run beside the app, and all that came of it so far, in order of trials:
/// the very lines that `netsplit sweep` writes. It stays while its runs are looked at.
class Sweeper {
 public:
  static constexpr std::uint64_t kMostTrials = 50'000;  ///< whose lines fit into a page's memory

  explicit Sweeper(Platform& platform) : platform_(platform), workers_(platform) {}

  /// Another sweep in place of this one. `how`: what of the open run differs from its text. False when there is something
  /// wrong with the choice, which complaint() says in a line; the results that there are stay.
  bool begin(const Scenario& scenario, const LoadOptions& how, const SweepChoice& choice, double now);
  void stop();
  /// Stops, and drops the results.
  void forget();
  /// Where it was stopped.
  void go_on(double now);
  /// Another run was opened. Unless it is one of the sweep's scenario, the sweep ends and is forgotten.
  void follow(const Scenario& scenario);

  /// Results of a worker, one in each line. True when they were the last ones.
  bool take(unsigned worker, std::string_view lines, double now);
  void fail(std::string_view why);

  /// There is a sweep, perhaps a finished one. REQUIRED by all that follows down to label_of().
  bool begun() const { return summary_ != nullptr; }
  bool running() const { return workers_.running(); }
  std::uint64_t received() const { return workers_.received(); }
  std::uint64_t all() const { return header().plan.trials(); }
  bool finished() const { return begun() && workers_.finished(); }
  const SweepChoice& choice() const { return choice_; }
  const search::SweepHeader& header() const { return workers_.header(); }
  const search::SweepSummary& summary() const { return *summary_; }
  /// Trials a second since it began or went on; nothing while that is too short to tell.
  std::optional<double> rate() const;
  std::optional<double> seconds_left() const;
  /// What netsplit sweep --out would have written by now.
  std::string file() const;
  std::string file_name() const;
  /// Nothing when its line has not come yet.
  std::optional<search::TrialResult> result(std::uint64_t trial) const;
  /// A text that is shown for a variant: "mutation=vote_twice".
  std::string label_of(std::size_t variant) const { return header().plan.label_of(variant); }

  /// What was wrong with the last choice, or with the workers; empty when nothing was.
  const std::string& complaint() const { return complaint_; }
  /// Another number whenever there is something else to see.
  std::uint64_t changes() const { return changes_; }
  /// There is something to be seen, and it was some time ago that something was.
  bool has_news(double now) const { return seen_.is_due(changes_, now); }
  void shown(double now) { seen_.shown(changes_, now); }

 private:
  void begin_clock(double now);

  Platform& platform_;
  SweepChoice choice_;
  TrialWorkers workers_;
  std::unique_ptr<search::SweepSummary> summary_;
  std::vector<std::string> texts_;  ///< of the scenarios whose runs are of this sweep
  std::vector<std::string> lines_;  ///< by trial
  double began_ = 0;
  double last_ = 0;               ///< when the last line came
  std::uint64_t began_with_ = 0;  ///< received by then
  std::string complaint_;
  std::uint64_t changes_ = 0;
  RedrawThrottle seen_;
};

}  // namespace netsplit
