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

/// The other futures of the run that is open: what it would be with another setting, made behind the one on the screen until
/// it can take its place; and the one that is laid beside it.
class Futures {
 public:
  explicit Futures(OpenRun& run) : run_(run) {}
  /// Another run is open: none of them is of it.
  void forget();

  /// A setting that was turned.
  struct Turn {
    std::string name;  ///< "attempts"
    std::string from;  ///< "4"
    std::string to;
    std::uint64_t hold = 0;  ///< the same as long as it is the same hand on the same setting: all of that is one deed
    bool held = false;       ///< it goes on: an answer soon is worth more than the last one
  };
  /// The scenario as it is by now, with all that was turned, though the run may still be on its way.
  const OpenedScenario& latest() const { return *latest_origin(); }
  void turn(OpenedScenario next, Turn turn);
  /// All that can be turned in that scenario.
  const std::vector<KnobGroup>& knobs() const;
  /// What is on its way is not wanted any more.
  void stop_making();

  /// Lays a neighbour beside this run, by its id (neighbours.h), with a stage of its own; one that is there already loses or
  /// gets its stage. Nobody is beside it when the id is empty.
  void lay_beside(std::string_view id);
  /// The one beside becomes the run on the screen, and the other way round.
  void go_over();
  const ComparedRun* beside() const { return beside_.get(); }
  /// How much of a run that is on its way is made; nothing when none is.
  std::optional<double> progress() const;

  /// Another run whose curves lie behind those of this one.
  struct Behind {
    const PreparedRun& run;
    std::string_view words;    ///< "attempts 4"
    std::uint64_t number = 0;  ///< another one for each run that is on its way; 0: it lies beside this one
  };
  /// What a hand has just turned a setting to, as far as that run has come: whoever turns needn't wait for all of it. Else the
  /// one that lies beside.
  std::optional<Behind> behind() const;

  /// A frame's share. Then another run may have come on the screen.
  void advance();
  bool working() const { return making_ || lagging_; }

 private:
  /// What is on its way, and what becomes of it.
  struct Making {
    BackgroundRun run;
    enum class For : std::uint8_t { screen, beside } purpose{};
    Neighbour neighbour;       ///< that will lie beside
    std::uint64_t number = 0;  ///< 0: it wasn't asked for by turning a setting
  };
  const std::shared_ptr<const OpenedScenario>& latest_origin() const;
  std::unique_ptr<Making> making(std::shared_ptr<const OpenedScenario> of, BackgroundRun::ByHand by_hand);
  const Making* last_begun() const { return next_ ? next_.get() : making_.get(); }
  void arrive();
  void change_places();
  void take_back(UndoStack::Entry deed);

  OpenRun& run_;
  std::unique_ptr<Making> making_;
  std::unique_ptr<Making> next_;  ///< what the same hand asked for since: it has begun, too
  std::uint64_t made_ = 0;        ///< runs that were begun
  Turn turn_;
  std::uint64_t changes_ = 0;  ///< of the run, when it was turned last: something else that was done to it ends a hold
  std::unique_ptr<ComparedRun> beside_;
  std::uint64_t beside_hold_ = 0;                        ///< it was there before this hold began
  mutable std::shared_ptr<const OpenedScenario> known_;  ///< whose knobs these are
  mutable std::vector<KnobGroup> knobs_;
  bool lagging_ = false;  ///< the one beside is not yet where this run is
};

}  // namespace netsplit
