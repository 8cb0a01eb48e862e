#pragma once
#include <memory>
#include <string>
#include <vector>

#include "core/search/trial.h"
#include "core/timeline/recorder.h"
#include "core/timeline/standing.h"

namespace netsplit::search {

/// One of two compared runs. It is played from its start, and keeps its notable records and each node's standings.
class SideRun final : public RecordSink {
 public:
  /// The run ends at `until`. Beyond `record_bytes`, the oldest detail is thinned out and landmarks stay.
  SideRun(Scenario scenario, std::vector<PlacedCommand> commands, Time until,
          std::size_t record_bytes = std::size_t{64} << 20);

  /// Plays at most `events` more events, but not past `moment`. Returns true at that moment, or at the end of the run.
  bool advance_to(Time moment, std::uint64_t events);
  /// After the end of the run, does a slice of the work of judging it. Returns true when all claims are judged.
  bool judge() { return trial_.advance(1); }

  const Scenario& scenario() const { return scenario_; }
  const Trial& trial() const { return trial_; }
  const World& world() const { return trial_.world(); }
  const Recorder& recorder() const { return recorder_; }
  /// The run has been played up to this time.
  Time reached() const { return reached_; }
  /// The records that a reader cares about: faults and commands, notes, and broken claims.
  const std::vector<RecordId>& notable() const { return notable_; }

  /// A period in which a node keeps one standing. "down" and "paused" override the standing of its role.
  struct Period {
    Time from{};
    Standing standing;
  };
  const std::vector<Period>& periods(NodeId node) const { return periods_[index_of(node)]; }

  void record(RecordId id, const Record& r) override;
  void invoked(OpId op, RecordId id, NodeId client, Time at, const Value& operation) override;
  void completed(OpId op, RecordId id, Time at, Outcome outcome, const Value& result) override;

 private:
  void update_periods();

  Scenario scenario_;
  Recorder recorder_;
  std::vector<RecordId> notable_;
  std::vector<std::vector<Period>> periods_;
  std::vector<NodeId> touched_;  ///< nodes with records since the last update_periods
  Time reached_{};
  Trial trial_;  ///< declared last, because it records into the members above
};

}  // namespace netsplit::search
