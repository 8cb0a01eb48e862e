#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/lesson/run_values.h"
#include "core/scenario/teaching/incident.h"

namespace netsplit::lesson {

/// The incident's actions follow `first_action`. Links hold these numbers, and ids (moves.h).
enum class IncidentMove : std::uint8_t { dashboards, logs, traces, changes, wait, first_action };
inline bool is_look(IncidentMove move) { return move < IncidentMove::wait; }
inline IncidentMove action_move(std::size_t action) {
  // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): only the first action has an enumerator
  return static_cast<IncidentMove>(static_cast<std::size_t>(IncidentMove::first_action) + action);
}
/// Null if the move is no action of this incident.
const Incident::Action* action_of(const Incident& incident, IncidentMove move);
/// The virtual time until the player's next turn.
Duration cost_of(IncidentMove move);
std::vector<IncidentMove> moves_of(const std::vector<std::size_t>& numbers);
std::vector<IncidentMove> best_moves(const Incident& incident);

/// The scenario in which the game is played: this one, with tracing.
Expected<Scenario> incident_run(const Scenario& scenario);

/// The rules of the game. Time passes only with moves, so the moves alone replay an attempt. The caller owns the run: it goes to
/// `next_stop`, calls `arrive`, and gives the commands that it gets.
class IncidentPlay {
 public:
  /// Users must be served for so long, since many wrong actions bring a short relief.
  static constexpr Duration kCalm = std::chrono::seconds{30};
  enum class State : std::uint8_t { running, players_turn, resolved, harmed, unresolved };
  struct MadeMove {
    Time at{};
    IncidentMove move{};
  };
  struct LogLine {
    Time at{};
    std::size_t rule = 0;
    std::vector<NodeId> nodes;
    std::int64_t times = 0;
  };

  /// The incident must outlive it. `planned` moves are made without the player.
  IncidentPlay(const Incident& incident, Time until, std::vector<IncidentMove> planned = {});

  State state() const { return state_; }
  bool is_over() const { return state_ > State::players_turn; }
  /// These two require State::running.
  Time next_stop() const { return next_stop_; }
  std::vector<Command> arrive(const Scenario& run, const Timeline& timeline);
  /// Ignored unless it is the player's turn, and the incident has such a move.
  void make(IncidentMove move);
  void give_up() { state_ = State::unresolved; }

  /// The seconds since the alert in which a request of the users failed, or none had succeeded for a while.
  Duration downtime() const { return downtime_; }
  /// For how long users have been served.
  Duration calm() const { return calm_; }
  /// Until an outage that goes on is lost.
  Duration time_left() const;
  bool has_seen(IncidentMove look) const;
  const std::vector<MadeMove>& moves() const { return moves_; }
  const std::vector<LogLine>& log() const { return log_; }
  const RunValues& values() const { return values_; }

 private:
  struct Users {
    RequestTally tally;
    Time last_served{};
  };
  bool are_users_served(const Timeline& timeline);
  void write_log(const World& world);

  const Incident* incident_;
  Time deadline_;
  std::vector<IncidentMove> planned_;
  State state_ = State::running;
  Time now_{};
  Time next_stop_;
  Time next_turn_;
  Duration downtime_{};
  Duration calm_{};
  bool harmed_ = false;
  std::vector<Users> users_;
  std::vector<MadeMove> moves_;
  std::vector<LogLine> log_;
  std::map<std::pair<std::size_t, NodeId>, std::int64_t> counts_;  ///< By rule and node, at the last stop.
  RunValues values_;
};

/// Plays moves in a run of its own, and then waits until the game is over.
class IncidentTrial {
 public:
  /// Both must outlive it.
  IncidentTrial(const Scenario& run, const Incident& incident, std::vector<IncidentMove> moves)
      : run_(run), timeline_(run.spec, {run.limits(run.until)}), play_(incident, run.until, std::move(moves)) {}

  /// Does a slice of the work. True when the game is over.
  bool advance();
  const IncidentPlay& play() const { return play_; }
  const Timeline& timeline() const { return timeline_; }

 private:
  const Scenario& run_;
  Timeline timeline_;
  IncidentPlay play_;
};

}  // namespace netsplit::lesson
