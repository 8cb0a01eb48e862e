// Handles the reader's requests between two frames.
#include "core/lesson/moves.h"
#include "core/search/why/postmortem.h"
#include "web/app/app.h"
#include "web/base/words.h"
#include "web/model/aws/own_ids.h"

namespace netsplit {
namespace {

template <class... F>
struct Overloaded : F... {
  using F::operator()...;
};
template <class... F>
Overloaded(F...) -> Overloaded<F...>;

bool needs_other_runs(const Request& asked) {
  using namespace request;
  return is_one_of<Shrink, request::Sweep, request::Cure, Turn, NewSeed, LayBeside>(asked);
}

/// Whether the request neither reads nor changes the open scenario and its commands, or is itself about a setting.
bool can_pass_pending_setting(const Request& asked) {
  using namespace request;
  if (const auto* show = std::get_if<Show>(&asked))
    return show->sheet == Sheet::none || show->sheet == Sheet::gallery || show->sheet == Sheet::about ||
           show->sheet == Sheet::palette || show->sheet == Sheet::fresh;
  return is_one_of<PlayPause, Seek, SeekRecord, Step, ToStart, ToLiveEdge, ToFirstFault, Slider, Faster, Slower,
                   SelectNode, FollowMessage, ChangeSetting, TogglePane, ShowView, Compare, ResizeLower, ToggleTheme,
                   TextSize, TogglePresenting, DismissNotice, DismissFirstSteps, OpenManual, OpenTextView, Work, Copy,
                   SaveText, Open, OpenFile, OpenSample, NewSystem, Turn, Undo>(asked);
}

}  // namespace

void App::show(std::string_view sheet) {
  if (const Sheet named = Sheets::called(sheet); named != Sheet::none) requests_.push_back(request::Show{named});
}

void App::handle() {
  // A request may replace the run, so the lists are moved out first.
  std::vector<Request> requests = futures_.is_ahead_of_run() ? std::vector<Request>() : std::exchange(postponed_, {});
  for (Command& command : std::exchange(stage_commands_, {})) {
    if (futures_.is_ahead_of_run())
      postponed_.push_back(request::Act{std::move(command)});
    else
      do_guarded([&] { run_.act(command); });
    frames_.need(2);
  }
  for (Request& request : std::exchange(requests_, {})) requests.push_back(std::move(request));
  for (const Request& request : requests) {
    // What the panels show is what is tested, shared and drawn on, so such a request waits for the setting's run.
    if (futures_.is_ahead_of_run() && !can_pass_pending_setting(request))
      postponed_.push_back(request);
    else
      do_guarded([&] {
        if (passes_activity(request) && (!needs_other_runs(request) || !run_.refuses_other_runs())) handle(request);
      });
  }
  if (!requests.empty() || !postponed_.empty()) frames_.need(2);
}

void App::handle(const Request& asked) {
  using namespace request;
  std::visit(
      Overloaded{
          [&](const PlayPause&) { run_.play_pause(); },
          [&](const Seek& r) { run_.seek(r.at); },
          [&](const SeekRecord& r) { run_.seek_record(r.id); },
          [&](const Step& r) { run_.step(r.direction); },
          [&](const ToStart&) { run_.seek_start(); },
          [&](const ToLiveEdge&) { run_.seek_live_edge(); },
          [&](const Slider& r) { run_.playback().set_slider(r.position); },
          [&](const Faster&) { run_.playback().faster(); },
          [&](const Slower&) { run_.playback().slower(); },
          [&](const Act& r) { run_.act(r.command); },
          [&](const ChangeSetting& r) { workbench_.change_setting(r.node); },
          [&](const SelectNode& r) { run_.selection().node(r.node); },
          [&](const FollowMessage& r) { follower_.follow(r.message); },
          [&](const SwitchBranch& r) { run_.switch_branch(r.branch); },
          [&](const Open& r) { r.scenario.starts_with('#') ? open_link(r.scenario) : open_chosen(r.scenario); },
          [&](const OpenFile&) { platform_.choose_file(); },
          [&](const SaveFile&) {
            const std::string& name = run_.scenario().name;
            platform_.save_file(name.substr(name.rfind('/') + 1) + ".json", run_.scenario().text);
            if (std::string warning = aws_view::warning_of_ids(run_.scenario().text); !warning.empty())
              notifier_.tell({Tone::waiting, tr("Before you pass this file on"), {}, std::move(warning)},
                             Notifier::kLong);
          },
          [&](const Work&) {},  // any request brings another frame
          [&](const SaveText& r) { platform_.save_file(r.name, search::with_page(r.text, platform_.base_address())); },
          [&](const Share& r) { sharer_.choose(r.choice); },
          [&](const Export& r) {
            exporter_.choose(r.choice);
            if (!r.save) return;
            exporter_.begin();
            sheets_.close();
          },
          [&](const NewSeed&) { run_again(run_.scenario().seed + 1); },
          [&](const RunAgain&) { run_again(run_.how().seed); },
          [&](const Copy& r) { sharer_.copy(r); },
          [&](const Browse& r) { platform_.browse(r.address.empty() ? sharer_.address() : r.address); },
          [&](const Show& r) { r.sheet == Sheet::homework ? show_homework() : sheets_.show(r.sheet); },
          [&](const TogglePane& r) { workbench_.toggle(r.pane); },
          [&](const ShowView& r) {
            const std::size_t slash = r.id.find('/');
            if (slash == std::string::npos) return workbench_.open_view(r.id);
            workbench_.tell_view(r.id.substr(0, slash), r.id.substr(slash + 1));
          },
          [&](const Compare& r) {
            workbench_.tell_view("state", r.with);
            // The lower pane has room only for the headline.
            if (!workbench_.choice().large && !workbench_.phone()) workbench_.toggle(Pane::large);
          },
          [&](const Turn& r) { turn(r); },
          [&](const LayBeside& r) { futures_.lay_beside(r.id); },
          [&](const GoOver&) { futures_.go_over(); },
          [&](const ResizeLower& r) { workbench_.resize_lower(r.height); },
          [&](const Learn& r) { learn(r); },
          [&](const Shrink& r) { shrink(r.what); },
          [&](const request::Sweep& r) { sweep(r); },
          [&](const request::Cure& r) { cure(r); },
          [&](const OpenCured& r) { open_cured(r.cure); },
          [&](const OpenTrial& r) { open_trial(r.trial); },
          [&](const NewSystem& r) { new_system(r.of); },
          [&](const Draw& r) { draw_system(r); },
          [&](const ToFirstFault&) { to_first_fault(); },
          [&](const AddMonitoring&) { add_monitoring(); },
          [&](const Undo&) { undo(); },
          [&](const Redo&) { redo(); },
          [&](const ToggleTheme&) { set_dark(!theme_.dark); },
          [&](const TextSize& r) {
            if (own_text_size_) return;
            set_text_size(r.percent);
            platform_.keep(kTextSizePlace, std::to_string(theme_.text_percent));
          },
          [&](const TogglePresenting&) { toggle_presenting(); },
          [&](const OpenSample& r) { open_sample(r.kind); },
          [&](const request::Homework& r) { do_homework(r); },
          [&](const OpenManual& r) {
            const std::string page = platform_.base_address();
            platform_.browse(page.substr(0, page.rfind('/') + 1) + "manual/" + r.page);
          },
          [&](const OpenTextView&) {
            if (!platform_.leave(1))
              notifier_.tell({.tone = Tone::waiting, .title = tr("Only the web page has the text view")});
          },
          [&](const UseFigure& r) { use_figure(r); },
          [&](const OnCall& r) {
            if (r.what == OnCall::What::begin) begin_activity(kIncidentView);
            activities_.handle(r);
            sharer_.follow_activity();
          },
          [&](const WriteCode&) { edit_code(); },
          [&](const WriteLesson&) { edit_lesson(); },
          [&](const DismissNotice&) { notifier_.dismiss(); },
          [&](const DismissFirstSteps&) { tutor_.end_first_steps(); },
      },
      asked);
}

void App::rerun_lesson(Scenario scenario) {
  const Time looked_at = run_.aimed_at();
  begin_run(std::move(scenario), LoadOptions(run_.how()));
  lesson_changed_run_ = run_.scenario().text != tutor_.own_text();
  run_.go_to(looked_at);
  tutor_.take_up();
}

void App::learn(const request::Learn& asked) {
  if (const std::string other = tutor_.destination_of(asked); !other.empty()) {
    if (!open_chosen(other) || run_.scenario().name != other) return;
    const Scenario& next = run_.scenario();
    const bool has_quiz =
        tutor_.lesson().is_offered() || tutor_.lesson().steps_before() > 0 || notebook_.includes(next);
    if (asked.what == request::Learn::What::follow_on) return has_quiz ? begin_lesson_or_game() : void();
    if (asked.what == request::Learn::What::again) return tutor_.handle(asked);
    return tutor_.handle({request::Learn::What::go, tutor_.lesson().steps(), {}});
  }
  if (asked.what == request::Learn::What::resume) return begin_lesson_or_game();
  if (activities_.scenario()) {
    if (activities_.incident()) platform_.set_address_hash({});
    end_activity(asked.what == request::Learn::What::leave);
    // The run is new, so the steps on which this one builds are replayed.
    asked.what == request::Learn::What::go ? tutor_.begin_at(asked.number) : tutor_.handle(asked);
    return sharer_.follow_step();
  }
  if (auto another = tutor_.run_for(asked)) {
    if (const auto* error = std::get_if<InputError>(&*another)) return fail(*error);
    rerun_lesson(std::get<Scenario>(*std::move(another)));
  }
  tutor_.handle(asked);
  sharer_.follow_step();
}

void App::learn(std::string_view action, std::string_view text) {
  if (auto request = activities_.request_for(action, text)) requests_.push_back(std::move(*request));
  if (auto request = tutor_.request_for(action, text)) requests_.push_back(std::move(*request));
  frames_.need();
}

}  // namespace netsplit
