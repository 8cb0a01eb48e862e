#include "web/model/incident/incident_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "web/base/format.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

using lesson::IncidentMove;
using PlayState = lesson::IncidentPlay::State;

std::vector<std::string> log_lines(const IncidentGame& game) {
  constexpr std::size_t kMostLines = 24;
  const auto& log = game.play().log();
  std::vector<std::string> lines;
  for (auto line = log.rbegin(); line != log.rend() && lines.size() < kMostLines; ++line) {
    std::vector<std::string_view> nodes;
    for (const NodeId node : line->nodes) nodes.push_back(game.world().host(node).name);
    lines.push_back(fmt::format("{}  {}: {}", seconds_words(line->at), fmt::join(nodes, ", "),
                                game.incident().logs[line->rule].text));
    if (line->times > std::ssize(nodes)) lines.back() += trf(" ({} times)", line->times);
  }
  if (lines.empty()) lines.emplace_back(tr("Nothing was logged."));
  return lines;
}

std::vector<std::string> trace_lines(const IncidentGame& game) {
  std::vector<std::string> lines;
  for (const SampleTrace& trace : game.traces())
    for (const SampleTrace::Row& row : trace.rows)
      lines.push_back(trf("{}: at {} for {}.", row.title, short_duration(row.start), short_duration(row.duration)) +
                      (row.failed ? std::string(" ") + tr("It failed.") : ""));
  if (lines.empty()) lines.emplace_back(tr("No request has reached a traced service in the last seconds."));
  return lines;
}

std::vector<std::string> change_lines(const IncidentGame& game) {
  std::vector<std::string> lines = game.incident().changes;
  lines.insert(lines.begin(), trf("You were paged at {}. Before that:", seconds_words(game.incident().at)));
  for (const auto& made : game.play().moves())
    if (const Incident::Action* action = lesson::action_of(game.incident(), made.move))
      lines.insert(lines.begin(), trf("You, at {}: {}.", seconds_words(made.at), action->label));
  return lines;
}

}  // namespace

std::string seconds_words(Duration time) { return trf("{} s", time / 1s); }

std::string move_words(const Incident& incident, IncidentMove move) {
  constexpr const char* kNames[] = {later("Dashboards"), later("Logs"), later("Traces"), later("Recent changes"),
                                    later("Wait and watch")};
  const Incident::Action* action = lesson::action_of(incident, move);
  return action ? action->label : tr(kNames[static_cast<std::size_t>(move)]);
}

std::string status_words(const IncidentGame& game) {
  const lesson::IncidentPlay& play = game.play();
  switch (play.state()) {
    case PlayState::players_turn: return trf("Users get errors. You have {} left.", seconds_words(play.time_left()));
    case PlayState::resolved: return tr("The outage is over.");
    case PlayState::harmed: return tr("The outage is over, but harm was done.");
    case PlayState::unresolved:
      return play.time_left() == Duration{} ? tr("Time is up. The outage goes on.") : tr("The outage goes on.");
    case PlayState::running: break;
  }
  if (play.calm() > 1s) return tr("Users are served. Will it last?");
  return (play.moves().empty() ? tr("Your pager rings") : move_words(game.incident(), play.moves().back().move)) + " …";
}

std::string debrief_words(const IncidentGame& game) {
  const lesson::IncidentPlay& play = game.play();
  const Incident& incident = game.incident();
  std::string words;
  if (play.state() == PlayState::harmed) words = incident.harm + ' ' + tr("So this time does not count.") + ' ';
  if (play.state() == PlayState::resolved)
    words = game.is_replay() ? trf("**This attempt: {}.** ", seconds_words(play.downtime()))
                             : trf("**Your time: {}.** ", seconds_words(play.downtime()));
  const auto best = game.best_downtime();
  if (best) words += trf("The best known time is {}, for a player who knows the cause.", seconds_words(*best));
  words += fmt::format("\n\n**{}** {}\n\n", tr("The cause."), incident.cause);
  std::set<IncidentMove> told;
  for (const auto& made : play.moves()) {
    const Incident::Action* action = lesson::action_of(incident, made.move);
    if (!action || !told.insert(made.move).second) continue;
    if (told.size() == 1) words += fmt::format("{}\n\n", tr("What each of your actions does by itself:"));
    words += fmt::format("- **{}.** {}\n", action->label, action->reply);
  }
  if (best && (play.state() != PlayState::resolved || play.downtime() > *best))
    words += fmt::format("\n**{}** {}.", tr("The fastest known way:"), fmt::join(incident.best, "; "));
  return words;
}

std::vector<std::string> look_lines(const IncidentGame& game) {
  if (game.look() == IncidentMove::logs) return log_lines(game);
  if (game.look() == IncidentMove::traces) return trace_lines(game);
  return game.look() == IncidentMove::changes ? change_lines(game) : std::vector<std::string>();
}

TextElements incident_elements(const IncidentGame& game, const std::vector<std::string>& picture) {
  const lesson::IncidentPlay& play = game.play();
  TextElements out;
  out.add("heading", tr("You are on call"));
  out.add("said", trf("Downtime: {}. {}", seconds_words(play.downtime()), status_words(game)));
  out.prose(play.is_over() ? debrief_words(game) : game.incident().alert);
  const IncidentMove end = play.is_over() ? IncidentMove::wait : lesson::action_move(game.incident().actions.size());
  for (std::size_t i = 0; i < static_cast<std::size_t>(end); ++i) {
    const auto move = static_cast<IncidentMove>(i);
    const std::string cost = game.is_free(move) ? "" : " (" + seconds_words(lesson::cost_of(move)) + ")";
    out.add("button", move_words(game.incident(), move) + cost, fmt::format("incident.{}", i));
  }
  if (play.is_over()) {
    out.add("button", tr("Try again"), "incident.begin");
    out.add("button", tr("Share this attempt"), "incident.share");
    if (game.scenario().lesson) out.add("button", tr("Study it step by step"), "go.0");
  } else {
    out.add("button", tr("Give up"), "incident.give_up");
  }
  if (play.state() == PlayState::running) return out;
  const auto look = game.look();
  out.add("heading", look ? move_words(game.incident(), *look) : tr("Overview"));
  const std::vector<std::string> lines = look_lines(game);
  for (const std::string& line : lines.empty() ? picture : lines) out.add("item", line);
  return out;
}

}  // namespace netsplit
