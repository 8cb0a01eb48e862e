#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/edit/knobs.h"
#include "web/model/futures/background_run.h"
#include "web/model/futures/compared_run.h"
#include "web/model/futures/neighbours.h"
#include "web/model/run/open_run.h"

namespace netsplit {

/// The alternatives to the open run. One is the run with a changed setting, simulated in the background until it can
/// replace the run on the screen. The other is the run that is compared with it.
class Futures {
 public:
  explicit Futures(OpenRun& run) : run_(run) {}
  /// Forgets all futures. Called when another run opens.
  void forget();

  /// A change of one setting.
  struct Turn {
    std::string name;  ///< "attempts"
    std::string from;  ///< "4"
    std::string to;
    std::uint64_t hold = 0;  ///< identifies one drag of one slider; all its changes are one undo step
    bool held = false;       ///< the drag continues, so a quick result matters more than the latest value
  };
  /// The scenario with all changes so far, even if its run is still being simulated.
  const OpenedScenario& latest() const { return *latest_origin(); }
  /// The panels show a setting that the open run does not have yet.
  bool is_ahead_of_run() const { return latest_origin() != run_.origin(); }
  void turn(OpenedScenario next, Turn turn);
  /// The settings of that scenario that can be changed.
  const std::vector<KnobGroup>& knobs() const;
  /// Cancels the background runs.
  void stop_making();

  /// Compares this run with the neighbour of this id (neighbours.h), on a second stage. For the neighbour that is
  /// compared already, it toggles that stage. An empty id ends the comparison.
  void lay_beside(std::string_view id);
  /// Swaps the compared run and the run on the screen.
  void go_over();
  const ComparedRun* beside() const { return beside_.get(); }
  /// The progress of the background run; nothing when there is none.
  std::optional<double> progress() const;

  /// Another run whose curves lie behind those of this one.
  struct Behind {
    const PreparedRun& run;
    std::string_view words;    ///< "attempts 4"
    std::uint64_t number = 0;  ///< unique for each background run; 0 for the compared run
  };
  /// The background run of the setting just changed, as far as it has come, so that the reader sees a result early.
  /// Without one, the compared run.
  std::optional<Behind> behind() const;

  /// Does one frame's share of the work, which may replace the run on the screen.
  void advance();
  bool working() const { return making_ || lagging_; }

 private:
  /// A background run, and what it is for.
  struct Making {
    BackgroundRun run;
    enum class For : std::uint8_t { screen, beside } purpose{};
    Neighbour neighbour;       ///< what it will be compared as
    std::uint64_t number = 0;  ///< 0 when no change of a setting started it
  };
  const std::shared_ptr<const OpenedScenario>& latest_origin() const;
  std::unique_ptr<Making> making(std::shared_ptr<const OpenedScenario> of, BackgroundRun::ByHand by_hand);
  const Making* last_begun() const { return next_ ? next_.get() : making_.get(); }
  void arrive();
  void change_places();
  void take_back(UndoStack::Entry change);

  OpenRun& run_;
  std::unique_ptr<Making> making_;
  std::unique_ptr<Making> next_;  ///< a later value of the same drag, already being simulated
  std::uint64_t made_ = 0;        ///< counts the background runs
  Turn turn_;
  std::uint64_t changes_ = 0;  ///< the run's change count at the last setting; any other change ends the drag
  std::unique_ptr<ComparedRun> beside_;
  std::uint64_t beside_hold_ = 0;                        ///< the compared run was there before this drag began
  mutable std::shared_ptr<const OpenedScenario> known_;  ///< the scenario whose knobs are cached
  mutable std::vector<KnobGroup> knobs_;
  bool lagging_ = false;  ///< the compared run has not caught up yet
};

}  // namespace netsplit
