#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "core/link/link.h"
#include "core/timeline/outages.h"
#include "web/model/run/options.h"
#include "web/model/run/playback.h"
#include "web/model/run/prepared_run.h"
#include "web/model/run/previous_run.h"
#include "web/model/run/replay.h"
#include "web/model/run/selection.h"
#include "web/model/run/store_judge.h"
#include "web/model/run/undo_stack.h"

namespace netsplit {

/// The run that is open: how far it has come, the moment looked at, what is selected in it, and what was done to it by
/// hand. Whatever takes long is done in slices, one in each frame. Draws nothing.
class OpenRun {
 public:
  OpenRun(Notifier& notifier, const AppOptions& options) : notifier_(notifier), options_(options) {}
  /// Called before the reader goes elsewhere: whoever leads the run about has to let go of it.
  void before_interrupt(std::function<void()> let_go) { let_go_ = std::move(let_go); }

  /// Another run in place of this one: it stands still at its beginning. REQUIRES of all that follows: one was opened.
  void open(Scenario scenario, const LoadOptions& how);
  bool is_open() const { return run_ != nullptr; }
  /// To where something is to be seen, which is played if the reader likes that.
  void begin_warm();
  /// What the link promises is simulated in the next frames. REQUIRES: its scenario was opened.
  /// `arrived`: said at the end unless it is another run than the link promises.
  void replay(const Link& link, Notice arrived = {});
  /// Everything that is to be had of the run but how it is looked at.
  Link link();
  /// The same without its hash, and how many events of the moment have not happened yet: what takes simulating.
  Link plain_link() const;

  const Scenario& scenario() const { return run_->of->scenario; }
  /// What differs from the scenario's text.
  const LoadOptions& how() const { return run_->of->how; }
  const std::shared_ptr<const OpenedScenario>& origin() const { return run_->of; }
  const Timeline& timeline() const { return *run_->timeline; }
  const World& world() const { return timeline().world(); }
  const RunIndex& index() const { return run_->index; }
  const RunVerdict& verdict() const { return verdict_; }
  const StoreJudge& judge() const { return *judge_; }
  /// How clients are served at the moment shown.
  const ServiceState& service() const { return service_; }
  /// The one that was open before; null when this is the first.
  const PreviousRun* before() const { return before_ ? &*before_ : nullptr; }
  /// Another number when there is another run, or something was done to it.
  std::uint64_t changes() const { return changes_; }
  Selection& selection() { return selection_; }
  const Selection& selection() const { return selection_; }
  Playback& playback() { return playback_; }
  const Playback& playback() const { return playback_; }

  // What the reader does: it ends what was under way.
  void seek(Time at);
  void seek_record(RecordId id);
  void seek_start();
  void seek_live_edge();
  void step(int direction);
  void play_pause();
  void act(Command command);
  /// The other future is simulated again, to its end; then the reader looks at the same moment as before, so that going
  /// back and forth compares the two.
  void switch_branch(std::size_t branch);
  void undo();
  void redo();
  /// The scenario's own run at this moment: what was done to it by hand is put aside.
  void show_script(Time at);
  /// Plays on to this moment; from the first one, in the scenario's own run, when it is behind already.
  void watch(const std::optional<Time>& from, Time until);
  void interrupt();

  /// Another run of the same nodes in its place, at the moment that is looked at. Returns the one that was there.
  PreparedRun replace(PreparedRun next);
  /// How often that has happened.
  std::uint64_t replaced() const { return replaced_; }
  /// That one was a branch of `other`: from now on it is the other way round.
  void change_places(Timeline& other, std::size_t branch) { line().change_places(other, branch); }
  /// To be known as the run that was open before.
  void was_before(const PreparedRun& run);
  /// The reader is about to have another one in its place, for this reason; or goes on to change that.
  void remember(std::string what);
  void remember_as(std::string what) { undo_stack_.call_last(std::move(what)); }
  /// What was taken back, or done again, leads to a run of another scenario, which somebody has to make.
  std::optional<UndoStack::Entry> take_wanted() { return std::exchange(wanted_, std::nullopt); }

  // Where it goes by itself.
  bool seeking() const { return seeking_.has_value(); }
  void go_to(Time at) { seeking_ = at; }
  void stay() { seeking_.reset(); }
  /// It plays no further than to there.
  void stop_at(std::optional<Time> at) { stop_at_ = at; }
  /// A moment may hold many events: after so many of them.
  struct Moment {
    Time at{};
    std::uint64_t steps = 0;
    bool operator==(const Moment&) const = default;
  };
  Moment moment() const { return {world().now(), world().steps()}; }
  void stand_at(const Moment& there);

  /// A frame's share of all that; true when it has arrived where it was going.
  bool advance(double now);
  /// Something has failed half-way. If it was an event or a command, the run is begun anew, with all that was done to it; it
  /// ends before that event, or goes on without that command. `why` ends a sentence. In any case it stands still.
  void mend(const std::string& why);
  bool is_half_done() const { return run_ && timeline().half_done() != Timeline::HalfDone::nothing; }
  /// Looks whether all claims hold at the moment shown.
  void judge_it();
  /// That has failed: nobody knows.
  void leave_unjudged(std::string sentence);
  /// Time runs, or is on its way to a moment.
  bool busy() const { return playback_.playing() || seeking_; }
  /// It ran by itself in this frame.
  bool played() const { return was_playing_ && !seeking_; }

 private:
  /// What is said once of a run.
  struct Told {
    bool stopped = false;
    bool thinned = false;
  };

  Timeline& line() { return *run_->timeline; }
  void follow_service();
  void play(double seconds);
  bool seek_slices(Time target);
  void arrive();
  void play_on();
  void tell_of_budgets();
  void another_run();
  void take_back(std::optional<UndoStack::Entry> deed, std::string_view how, std::string_view otherwise);
  void back_to_script();

  Notifier& notifier_;
  const AppOptions& options_;
  std::function<void()> let_go_;
  std::unique_ptr<PreparedRun> run_;
  std::optional<PreviousRun> before_;
  std::optional<StoreJudge> judge_{std::in_place};
  std::optional<Outages> outages_;
  RunIndex::Edition outages_of_;
  ServiceState service_;
  RunVerdict verdict_;
  Selection selection_;
  Playback playback_;
  UndoStack undo_stack_;
  std::optional<UndoStack::Entry> wanted_;
  std::optional<Time> seeking_;
  std::optional<Time> stop_at_;
  std::optional<Replay> replay_;
  Told told_;
  std::uint64_t changes_ = 0;
  std::uint64_t replaced_ = 0;
  double last_frame_ = 0;
  bool was_playing_ = false;
};

}  // namespace netsplit
