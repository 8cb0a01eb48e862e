#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/lesson/incident_play.h"
#include "web/model/gallery/kept_downtime.h"
#include "web/model/incident/sample_traces.h"
#include "web/model/run/open_run.h"

namespace netsplit {

/// One attempt at an incident, played in the open run.
class IncidentGame {
 public:
  /// REQUIRES: `run` has just opened the incident_run of `scenario`. `moves` are replayed at once.
  /// `promised`: a link with these moves. The reader is told if the run does not have its hash.
  IncidentGame(Scenario scenario, Incident incident, OpenRun& run, const std::vector<std::size_t>& moves,
               std::optional<Link> promised = {});
  IncidentGame(const IncidentGame&) = delete;
  IncidentGame& operator=(const IncidentGame&) = delete;

  /// A place to look costs time only once. Choosing it again closes it.
  void make(lesson::IncidentMove move);
  void give_up();
  /// Once a frame, after the run has advanced. True when the player's turn, or the end, has come.
  bool advance(bool reduced_motion);
  bool working() const;

  const Scenario& scenario() const { return scenario_; }
  const Incident& incident() const { return incident_; }
  const lesson::IncidentPlay& play() const { return play_; }
  const World& world() const { return run_.world(); }
  /// All its moves came from a link.
  bool is_replay() const { return replayed_ > 0 && play_.moves().size() <= replayed_; }
  bool is_free(lesson::IncidentMove move) const {
    return lesson::is_look(move) && (play_.has_seen(move) || play_.is_over());
  }
  bool can_make(lesson::IncidentMove move) const {
    return is_free(move) || play_.state() == lesson::IncidentPlay::State::players_turn;
  }
  /// Where the player is looking; nothing for the overview.
  std::optional<lesson::IncidentMove> look() const { return look_ && is_free(*look_) ? look_ : std::nullopt; }
  const std::shared_ptr<const LessonPicture>& picture() const;
  const std::vector<SampleTrace>& traces() const { return traces_; }
  /// Nothing until it is measured, which happens at the end, or if that way does not work.
  std::optional<Duration> best_downtime() const;
  /// For links.
  std::string view() const;
  /// Of the run with the moves of that view, at its latest stop.
  const std::optional<OpenRun::Checkpoint>& checkpoint() const { return checkpoint_; }

 private:
  void arrive();
  void read_traces();

  Scenario scenario_;
  Incident incident_;
  OpenRun& run_;
  Scenario traced_;
  lesson::IncidentPlay play_;
  lesson::IncidentTrial best_;
  std::size_t replayed_;
  std::shared_ptr<const LessonPicture> overview_;
  std::shared_ptr<const LessonPicture> dashboards_;
  std::optional<lesson::IncidentMove> look_;
  std::vector<SampleTrace> traces_;
  std::optional<OpenRun::Checkpoint> checkpoint_;
  std::optional<Link> promised_;  ///< Until the run has been compared with it.
};

}  // namespace netsplit
