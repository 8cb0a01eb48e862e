// Challenges: keeps each change of the design within the rules, and has it judged. The same worker confirms the limit of other drawings.
#include <fmt/format.h>

#include <chrono>

#include "core/base/leading_number.h"
#include "core/edit/parts.h"
#include "core/scenario/settings.h"
#include "core/search/challenge/needs.h"
#include "core/text/json_edit.h"
#include "web/app/app.h"
#include "web/base/built_in.h"
#include "web/base/words.h"
#include "web/model/draw/challenge_progress.h"
#include "web/model/draw/design_job.h"
#include "web/views/panels/why.h"

namespace netsplit {
namespace {

std::string missing_work_words(const Scenario& design) {
  const auto unmet = challenge::first_unmet_need(design);
  return unmet ? trf("{} needs {}.", unmet->path, challenge::need_words(unmet->need)) : "";
}

/// Rewiring may leave work undone for a while. But a step that is deleted or made cheaper could not be drawn again.
bool changes_steps(const request::Draw& asked, const std::vector<DraftPart>& parts) {
  using What = request::Draw::What;
  if (asked.what == What::remove)
    return has_request_steps(parts[asked.part].role) || contract_of_role(parts[asked.part].role) == "database";
  if (asked.what == What::disconnect || asked.what == What::separate) return has_request_steps(parts[asked.part].role);
  return asked.what == What::set || asked.what == What::action || asked.what >= What::set_step;
}

}  // namespace

Expected<std::string> App::staged(std::string_view design, std::size_t level, std::size_t run) const {
  const auto made = challenge::StagedLevel::of(*designing_.rules, design, level);
  if (const auto* error = std::get_if<InputError>(&made)) return *error;
  return std::get<challenge::StagedLevel>(made).text(run);
}

/// Puts a changed design under the rules of the open challenge, or says why the change is not allowed.
bool App::obeys_challenge(std::string& design, const request::Draw& asked) {
  const Scenario& open = run_.scenario();
  if (!open.challenge || !drawing_.on() || design == open.text) return true;
  follow_challenge();
  if (!designing_.mistake.empty()) return true;  // Its author has to be able to repair it.
  const auto forbid = [&](const std::string& why) {
    notifier_.tell({.tone = Tone::waiting, .title = tr("The challenge does not allow this"), .text = why},
                   Notifier::kLong);
    return false;
  };
  const auto next =
      staged(design, open.challenge->level, static_cast<std::size_t>(std::max<std::uint64_t>(open.seed, 1) - 1));
  if (const auto* error = std::get_if<InputError>(&next)) return forbid(error->message);
  const std::string& text = std::get<std::string>(next);
  if (asked.option.starts_with('/') ? json_at(text, asked.option) != json_at(design, asked.option) : text == open.text)
    return forbid(tr("The level sets the load, the faults, the prices, and some settings of the parts."));
  const auto loaded = load_scenario(text, open.name);
  if (const auto* changed = std::get_if<Scenario>(&loaded);
      changed && drawing_.level.missing_work.empty() && changes_steps(asked, drawing_.parts()))
    if (const std::string missing = missing_work_words(*changed); !missing.empty()) return forbid(missing);
  design = text;
  return true;
}

void App::follow_challenge() {
  const Scenario& open = run_.scenario();
  if (open.challenge ? open.text == designing_.followed : designing_.followed.empty()) return;
  const std::string before = std::exchange(designing_.followed, open.challenge ? open.text : "");
  if (open.challenge && !before.empty() && drawing_.shows(open.text) &&
      without_looks(before) == without_looks(open.text))
    return;
  designing_.forget_test(platform_, drawing_.level);
  drawing_.level = {};
  if (!open.challenge) return;
  if (!drawing_.on() || !drawing_.shows(open.text)) begin_drawing();
  const bool has_begun = !open.expected.objectives.empty();
  if (!designing_.rules || designing_.rules->challenge->id != open.challenge->id || !has_begun ||
      !designing_.mistake.empty())
    designing_.find_rules(open, notebook_);
  const ChallengeProgress progress(platform_, *designing_.rules);
  drawing_.level.missing_work = missing_work_words(open);
  drawing_.level.mistake = designing_.mistake;
  drawing_.level.wins = progress.wins();
  drawing_.level.can_resume = !has_begun && !progress.furthest_design().empty();
}

void App::play_challenge(const request::Draw& asked) {
  using What = request::Draw::What;
  designing_.forget_test(platform_, drawing_.level);
  const Scenario& open = run_.scenario();
  if (asked.what == What::stop_test || !open.challenge) return;
  follow_challenge();
  if (asked.what == What::resume_challenge) {
    const std::string own = ChallengeProgress(platform_, *designing_.rules).furthest_design();
    if (!own.empty()) open_text(platform_.kept(own), own);
  } else if (asked.what == What::test_level) {
    run_.playback().pause();
    drawing_.level.percent = 0;
    if (!platform_.run_design_job(judge_job(designing_.rules->text, open.text, open.challenge->level)))
      design_reported("{}");
  } else {
    const auto level = static_cast<std::size_t>(asked.amount);
    const auto next = staged(open.text, level, 0);
    if (const auto* error = std::get_if<InputError>(&next)) return fail(*error);
    if (!make_change({std::get<std::string>(next), open.challenge->levels[level].brief, {}})) return;
    workbench_.begin_drawing();
    run_.selection().clear();
    run_.seek({});
    run_.playback().play();
  }
}

void App::design_reported(std::string_view report) {
  frames_.need(2);
  follow_challenge();
  if (const std::string_view limit = json_at(report, "/limit");
      !limit.empty() && workbench_.design().estimated_text() == designing_.confirmed)
    return workbench_.design().confirm_limit(leading_number(limit));
  if (!drawing_.level.percent) return;
  if (const std::string_view percent = json_at(report, "/percent"); !percent.empty())
    drawing_.level.percent = static_cast<std::size_t>(leading_number(percent));
  else if (!json_at(report, "/result").empty())
    end_test(challenge::Judgement::from_json(report));
  else
    designing_.judge =
        std::make_unique<challenge::Judge>(*designing_.rules, run_.scenario().text, run_.scenario().challenge->level);
}

/// A loss in a run opens that run at its moment.
void App::end_test(const challenge::Judgement& judgement) {
  using Result = challenge::Judgement::Result;
  const std::size_t level = run_.scenario().challenge->level;
  drawing_.level.percent.reset();
  if (judgement.result == Result::won) {
    notebook_.note_design(designing_.rules->name, level, run_.scenario().text);
    if (!options_.embed) ChallengeProgress(platform_, *designing_.rules).note_win(level);
    drawing_.level.wins.insert(level);
  }
  if (judgement.result == Result::failed &&
      make_change({std::get<std::string>(staged(run_.scenario().text, level, judgement.runs - 1)),
                   tr("The run that failed was opened."),
                   {}})) {
    follow_challenge();
    Link link;
    link.at = judgement.at;
    link.reached = run_.scenario().until;
    run_.playback().pause();
    run_.replay(link,
                {.tone = Tone::active, .title = tr("The run that failed was opened."), .lasts = Notifier::kShort});
    notifier_.tell({.tone = Tone::active, .title = tr("Replaying the run that failed"), .progress = 0});
    if (!workbench_.phone()) workbench_.open_view(kWhyView);
  }
  drawing_.level.judgement = judgement;
  drawing_.subject = {};
  drawing_.choose_request({});
  run_.selection().clear();
  notifier_.say(judgement.why);
}

void App::go_on_designing() {
  constexpr std::chrono::milliseconds kBudget{12};
  constexpr std::uint64_t kSlice = 500;
  // In a challenge the worker is kept for the judge.
  const std::string_view estimated =
      drawing_.on() && !run_.scenario().challenge ? workbench_.design().estimated_text() : "";
  if (estimated != designing_.confirmed) {
    designing_.confirmed = estimated;
    platform_.run_design_job(estimated.empty() ? "" : limit_job(estimated));
  }
  follow_challenge();
  // The judge is put back only if its slice has not failed.
  std::unique_ptr<challenge::Judge> judge = std::move(designing_.judge);
  if (!judge) return;
  frames_.need(2);
  for (const auto begin = std::chrono::steady_clock::now(); std::chrono::steady_clock::now() - begin < kBudget;)
    if (judge->advance(kSlice)) return end_test(judge->judgement());
  drawing_.level.percent = judge->percent();
  designing_.judge = std::move(judge);
}

}  // namespace netsplit
