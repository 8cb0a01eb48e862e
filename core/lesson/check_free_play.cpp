// Whether a lesson stays true for a reader who leaves its script.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/lesson/check_parts.h"
#include "core/lesson/stage_action.h"
#include "core/lesson/step_run.h"
#include "core/text/plain_text.h"

namespace netsplit::lesson {
namespace {

/// Each verb on each node that the step shows, a cut of each link between those that `whole_run` uses, and a repair.
std::vector<StageAction> offered_actions(const LessonStep& step, const Timeline& whole_run) {
  const World& world = whole_run.world();
  const auto is_shown = [&](NodeId node) {
    return node != kNobody && (!step.picture || step.picture->shows(world.host(node).name));
  };
  std::vector<StageAction> actions{{StageVerb::heal}};
  for (std::size_t i = 0; i < world.nodes(); ++i)
    for (const StageVerb verb :
         {StageVerb::crash, StageVerb::pause, StageVerb::restart, StageVerb::resume, StageVerb::cut})
      if (is_shown(node_id(i))) actions.push_back({verb, node_id(i)});
  std::set<std::pair<NodeId, NodeId>> links;
  whole_run.recorder().for_each(0, world.records(), [&](RecordId, const Record& record) {
    if (record.kind == RecordKind::sent && record.node != record.peer)
      links.insert(std::minmax(record.node, record.peer));
    return true;
  });
  for (const auto& [one, other] : links)
    if (is_shown(one) && is_shown(other)) actions.push_back({StageVerb::cut, one, other});
  return actions;
}

/// Whether a right button crashes this node, and the action only takes it away by other means.
bool is_variant_of_button(const LessonGoal& goal, const StageAction& action) {
  const auto crashes_it = [&](const GoalAction& button) {
    return !button.distractor && button.commands.size() == 1 &&
           (is_alike(button.commands.front(), command::Crash{action.node}) ||
            (action.peer != kNobody && is_alike(button.commands.front(), command::Crash{action.peer})));
  };
  return (action.verb == StageVerb::pause || action.verb == StageVerb::cut) &&
         std::any_of(goal.actions.begin(), goal.actions.end(), crashes_it);
}

struct UnlistedWins {
  ReportLevel level = ReportLevel::info;
  std::vector<std::string> tried;
  std::set<std::string> nodes;
};

void report_wins(const CheckedStep& checked, StageVerb verb, const UnlistedWins& wins) {
  checked.report.add(checked.number, "unlisted-win",
                     {"the goal is also reached by: {}", one_line(fmt::format("{}", fmt::join(wins.tried, ", ")), 200)},
                     "if that is a fair way to win, add it to the solutions; otherwise tighten the goal", wins.level);
  LessonFinding& finding = checked.report.findings.back();
  finding.verb = kStageVerbs[static_cast<std::size_t>(verb)];
  finding.nodes.assign(wins.nodes.begin(), wins.nodes.end());
}

/// Whether a reader who gives the answer of the lesson's own run is right in another one.
bool has_same_answer(const LessonQuestion& question, const Amount& own, const std::optional<Amount>& other) {
  if (!other) return false;
  if (question.choices.empty()) return is_within(own, *other, question.tolerance);
  return std::any_of(question.choices.begin(), question.choices.end(), [&](const LessonQuestion::Choice& choice) {
    return contains(choice.right_if, own) && contains(choice.right_if, *other);
  });
}

/// How a step of another seed's report differs; empty if it does not.
std::string difference_in(const LessonStep& step, std::size_t number, const LessonReport& own,
                          const LessonReport& other) {
  const std::optional<Amount>& answer = other.answers[number];
  if (own.answers[number] && !has_same_answer(*step.question, *own.answers[number], answer))
    return answer ? "the answer is " + reading_of(*answer).text : "there is no answer";
  for (const LessonFinding& found : other.findings)
    if (found.step == number && found.finding.level != ReportLevel::info) return found.finding.problem.text();
  return {};
}

}  // namespace

void check_stage_actions(const CheckedStep& checked, const Rehearsal::Start& start, Time won) {
  constexpr std::uint64_t kMostEvents = 30'000'000;
  const LessonGoal& goal = *checked.step().goal;
  Rehearsal rehearsal(checked.run, checked.number, {{}, start.commands, start.speed}, nullptr);
  if (rehearsal.reaches_goal({}, start.at))
    return checked.report.add(
        checked.number, "goal-cannot-fail",
        {"the goal already holds at {}, so a reader who rewinds wins with any action", rehearsal.here().at},
        {R"(give it "after": "{}")", start.at});
  rehearsal.play_to(checked.run.until);
  const Timeline& timeline = rehearsal.timeline();
  const std::vector<StageAction> actions = offered_actions(checked.step(), timeline);
  // A crash just before the goal is judged empties queues and counters, which an early one would not leave empty.
  const Duration span = std::max({won, goal.after, start.at}) - start.at;
  const auto after = [&](Duration wait) { return start.at + std::chrono::floor<std::chrono::milliseconds>(wait); };
  const std::set<Time> moments{start.at, after(span / 3), after(span - span / 50)};
  std::map<StageVerb, UnlistedWins> wins;
  std::uint64_t events = 0;
  for (const StageAction& action : actions) {
    if (events > kMostEvents) {
      checked.report.add(checked.number, "not-all-tried",
                         {"only {} of {} actions on the stage were tried", &action - actions.data(), actions.size()},
                         "make the run shorter, or hide the nodes that the step is not about");
      break;
    }
    for (const Time at : moments) {
      rehearsal.return_to({at, start.commands});
      const std::vector<Command> commands = action.commands(timeline.world());
      const bool reached = !commands.empty() && rehearsal.reaches_goal({{{}, {}, commands}});
      events += timeline.world().steps();
      if (!reached || explanation_of_win(goal, std::span(timeline.commands()).last(commands.size()), false)) continue;
      UnlistedWins& of_verb = wins[action.verb];
      if (!is_variant_of_button(goal, action)) of_verb.level = ReportLevel::error;
      of_verb.tried.push_back(action.text(timeline.world()) + '@' + format_duration(at));
      if (action.node != kNobody) of_verb.nodes.insert(timeline.world().host(action.node).name);
      break;
    }
  }
  for (const auto& [verb, of_verb] : wins) report_wins(checked, verb, of_verb);
}

void check_other_seeds(const Scenario& scenario, LessonReport& report) {
  constexpr std::uint64_t kSeeds = 10;
  const std::vector<LessonStep>& steps = scenario.lesson->steps;
  std::vector<std::vector<std::string>> differences(steps.size());
  for (std::uint64_t n = 1; n <= kSeeds; ++n) {
    const auto reseeded = with_seed(scenario, scenario.seed + n);
    const auto* run = std::get_if<Scenario>(&reseeded);
    if (!run) continue;
    const LessonReport other = check(*run, Depth::tasks);
    for (std::size_t i = 0; i < steps.size(); ++i)
      if (const std::string how = difference_in(steps[i], i, report, other); !how.empty())
        differences[i].push_back(fmt::format("with seed {}, {}", run->seed, how));
  }
  for (std::size_t i = 0; i < steps.size(); ++i)
    if (differences[i].size() > 1 && steps[i].rare.empty())
      report.add(i, "depends-on-seed",
                 {"{} of {} other seeds end otherwise: {}", differences[i].size(), kSeeds, differences[i].front()},
                 R"(ask for what holds in most runs, or tell the reader in "rare")");
}

}  // namespace netsplit::lesson
