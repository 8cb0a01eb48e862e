#pragma once
#include <cassert>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/search/shrink/decision.h"
#include "core/search/shrink/message_log.h"
#include "core/search/trial.h"

namespace netsplit::search {

/// One candidate of the shrinker, played until the claim is broken or the run ends.
class Attempt final : public RecordSink {
 public:
  /// The original run.
  Attempt(const Scenario& scenario, std::vector<PlacedCommand> commands, Time until, std::string_view claim);
  /// A draft, played up to `horizon`, which is a little past its end. A draft that fails to load breaks no claim.
  Attempt(Draft draft, Expected<Scenario> loaded, std::string_view claim, Time horizon);

  /// Plays a slice of events. Returns true once it is known whether the claim is broken.
  bool advance();
  std::uint64_t spent() const { return spent_; }  ///< events
  const std::optional<Broken>& broken() const { return broken_; }
  /// The run is in a deadlock (deadlock.h), but reaches its aim without faults and choices, so those are to blame.
  /// Likewise for a missed objective. Without this test, the shrinker would remove the nodes that could reach the aim. REQUIRES: broken().
  bool blames_commands() const {
    assert(broken_);
    return fault_free_ == FaultFree::reaches_aim;
  }
  /// The earliest end of the run: right after the record that shows the broken claim. REQUIRES: broken().
  Time until() const {
    assert(broken_);
    return until_;
  }
  /// The line at which a user's program ended the run, if it did.
  FileLocation stopped_at() const { return trial_->world().stop() ? trial_->world().stop()->at : FileLocation{}; }
  const Scenario& scenario() const { return trial_->scenario(); }
  std::uint64_t operations() const { return trial_->world().operations(); }
  /// The draft without what had no effect: decisions on messages that were never sent, and impossible manual steps.
  Draft effective_draft() const;
  /// The commands that were applied to the run.
  const std::vector<PlacedCommand>& commands() const { return trial_->run().commands(); }
  const MessageLog& messages() const { return messages_; }
  const std::vector<HostSpec>& hosts() const { return trial_->world().hosts(); }

  void record(RecordId id, const Record& r) override;
  void invoked(OpId, RecordId, NodeId, Time, const Value&) override {}
  void completed(OpId, RecordId, Time, Outcome, const Value&) override {}

 private:
  void start(Time until);
  bool step();
  void place_decisions();
  void do_next_manual_step();
  Time next_manual_step_due() const;
  const MessageLog::Message* in_flight(const MessageName& wanted) const;
  bool found_by_monitor();
  bool finish();
  bool advance_fault_free();
  bool advance_fault_free_objective();

  std::string claim_;
  Draft draft_;
  std::optional<Scenario> scenario_;
  std::vector<PlacedCommand> given_;
  std::unique_ptr<Trial> trial_;
  MessageLog messages_;
  std::multimap<MessageName, std::size_t> decided_;  ///< indexes into the draft's decisions
  std::vector<bool> placed_;                         ///< by decision: its message was sent
  std::size_t looked_at_ = 0;                        ///< messages that were checked for decisions
  std::size_t next_manual_step_ = 0;
  Time last_manual_step_{};
  std::vector<ManualStep> done_;
  std::size_t violations_seen_ = 0;
  std::uint64_t spent_ = 0;
  Time until_{};
  std::optional<Broken> first_finding_;  ///< of the first trial, before the run was cut short
  Time first_until_{};
  std::optional<Broken> broken_;
  enum class FaultFree : std::uint8_t { not_tried, misses_aim, reaches_aim };
  FaultFree fault_free_ = FaultFree::not_tried;
  std::unique_ptr<ScenarioRun> fault_free_run_;  ///< the scenario without script and choices
  Scenario fault_free_scenario_;
  std::unique_ptr<Trial> fault_free_trial_;  ///< likewise, for an objective
};

/// Puts the number of a message into a command that names one.
void name_message(Command& command, RecordId message);
/// The message that a command names; kNoRecord when it names none.
RecordId message_of(const Command& command);

}  // namespace netsplit::search
