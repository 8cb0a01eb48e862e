// How the app enters and leaves a figure, or the game of an incident.
#include <utility>

#include "core/lesson/moves.h"
#include "core/text/json_edit.h"
#include "web/app/app.h"
#include "web/base/built_in.h"
#include "web/base/words.h"

namespace netsplit {

void App::replace_run(Scenario scenario) {
  begin_run(std::move(scenario), LoadOptions(run_.how()));
  tutor_.take_up();
}

bool App::begin_activity(std::string_view view, const Link* promised) {
  if (!is_view_with_moves(view)) return false;
  const auto own = load_scenario(authored_text(), run_.scenario().name, run_.how());
  const bool parts = workbench_.choice().parts;
  if (!std::holds_alternative<Scenario>(own) || !activities_.begin(std::get<Scenario>(own), view, promised))
    return false;
  if (drawing_.on()) drawing_.end();
  workbench_.show_parts(parts);
  tutor_.end_first_steps();
  if (tutor_.lesson().active() && (activities_.incident() || !tutor_.lesson().at_verdict()))
    tutor_.handle({request::Learn::What::leave, 0, {}});
  notifier_.dismiss();
  frames_.need(2);
  return true;
}

/// The reader's own scenario always gets its own text back, since the next edit is stored under its name.
void App::end_activity(bool keeps_run) {
  if (!activities_.scenario()) return;
  Scenario own = *activities_.scenario();
  activities_.end();
  run_.interrupt();
  run_.playback().pause();
  lesson_changed_run_ = keeps_run && find_embedded(own.name) && own.text == tutor_.own_text();
  if (lesson_changed_run_) return;
  replace_run(std::move(own));
  run_.begin_warm();
}

/// An activity owns the run. So a request to move or disturb that is dropped, and one for another tool ends the activity.
bool App::passes_activity(const Request& asked) {
  using namespace request;
  if (!activities_.scenario()) return true;
  if (is_one_of<PlayPause>(asked)) activities_.handle(UseFigure{UseFigure::What::play});
  if (is_one_of<PlayPause, Seek, SeekRecord, Step, ToStart, ToLiveEdge, ToFirstFault, Act, Undo, Redo, SelectNode,
                FollowMessage, ChangeSetting, SwitchBranch, Slider, Faster, Slower>(asked))
    return false;
  const auto* show = std::get_if<Show>(&asked);
  const bool stays =
      show ? show->sheet != Sheet::source && show->sheet != Sheet::figure && show->sheet != Sheet::exporting
           : is_one_of<UseFigure, OnCall, Learn, Work, Share, Copy, Browse, SaveText, Open, OpenFile, ToggleTheme,
                       TextSize, TogglePresenting, OpenManual, OpenTextView, DismissNotice>(asked);
  if (!stays) end_activity(show && show->sheet == Sheet::exporting);
  return true;
}

void App::use_figure(const request::UseFigure& asked) {
  using What = request::UseFigure::What;
  if (asked.what == What::open) begin_activity(kFigureView);
  if (asked.what == What::close) end_activity(true);
  if (asked.what == What::make) make_figure(asked.json);
  activities_.handle(asked);
  sharer_.follow_activity();
}

void App::make_figure(std::string_view json) {
  const std::string& name = run_.scenario().name;
  std::string text = with_json(own_copy(run_.scenario().text, true), "/figure", json);
  if (workbench_.choice().parts) text = with_value_at(text, "/view/layout", "\"parts\"").value_or(text);
  auto loaded = load_scenario(text, name.substr(name.rfind('/') + 1));
  if (const auto* error = std::get_if<InputError>(&loaded)) return fail(*error);
  auto& made = std::get<Scenario>(loaded);
  made.name = keep_place(made.name, text);
  start(std::move(made), {});
  begin_activity(kFigureView);
}

/// An outage begins as a game, unless it is homework or its lesson is half done.
void App::begin_lesson_or_game() {
  const LessonGuide& guide = tutor_.lesson();
  const bool is_half_done = guide.progress().step > 0 && guide.progress().step < guide.steps();
  if (options_.embed || is_half_done || notebook_.includes(run_.scenario()) || !begin_activity(kIncidentView))
    tutor_.resume();
}

void App::go_on_with_activities() {
  const bool at_verdict = tutor_.lesson().at_verdict();
  if (at_verdict && !std::exchange(was_at_verdict_, true) && has_room_for_figure(ImGui::GetIO().DisplaySize))
    begin_activity(kFigureView);
  was_at_verdict_ = at_verdict;
  if (sheets_.any()) return;
  // New text may bring a scroll bar, and that changes the lines.
  constexpr int kFramesToSettle = 4;
  if (activities_.incident() && activities_.wants_frame(now_)) frames_.need(kFramesToSettle);
  if (activities_.advance(now_)) sharer_.follow_activity();
}

}  // namespace netsplit
