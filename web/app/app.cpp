#include "web/app/app.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "imgui_internal.h"
#include "web/base/own_scenarios.h"
#include "web/base/text/fallback_glyphs.h"
#include "web/base/words.h"
#include "web/model/futures/future_lanes.h"
#include "web/views/common/fault_boundary.h"

namespace netsplit {
namespace {

// Parts of the page whose faults are contained, so that the other parts keep working.
constexpr const char* kTheVerdict = later("The verdict");
constexpr const char* kTheOtherFuture = later("The other future");
constexpr const char* kTheSearch = later("The search for the smallest run");
constexpr const char* kTheCures = later("The search for a cure");
constexpr const char* kTheLesson = later("The lesson");
constexpr const char* kTheHomework = later("The homework");
constexpr const char* kTheExport = later("The export");
constexpr const char* kTheTextView = later("The text view");

}  // namespace

App::App(Platform& platform, const AppOptions& options) : platform_(platform), options_(options) {
  apply_palette(theme_, options.dark);
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.ConfigWindowsMoveFromTitleBarOnly = true;
  if (!options.embed) set_text_size(kept_text_size(platform));
  if (io.DisplaySize.x > 0) workbench_.fit(io.DisplaySize.x / text_scale());
  embed_trouble_ = workbench_.complaint();
}

App::~App() = default;

bool App::set_scale(float scale) {
  if (theme_.fonts.regular14 && scale == theme_.scale && !fallback_glyphs().needs_room()) return false;
  load_fonts(theme_, scale);
  frames_.need();
  return true;
}

void App::set_dark(bool dark) { apply_palette(theme_, dark); }

void App::wake(double real_seconds) { frames_.wake(real_seconds); }

bool App::wants_frame(double real_seconds) const {
  // ImGui handles a press and its release in separate frames, so queued input needs further frames.
  if (!ImGui::GetCurrentContext()->InputEventsQueue.empty() || fallback_glyphs().needs_room()) return true;
  if (frames_.wanted(real_seconds) || !run_.is_open() || (run_.busy() && !waits_behind_home()) ||
      run_.judge().thinking() || tutor_.working() || exporter_.working() || shrinking_.working() || futures_.working())
    return true;
  if ((workbench_.animating() && sheets_.shown() != Sheet::gallery) || notifier_.due(real_seconds)) return true;
  if (!sheets_.any() && activities_.wants_frame(real_seconds)) return true;
  return sweeper_.has_news(real_seconds) || cures_.has_news(real_seconds) || cures_.needs_frames() || sheets_.working();
}

void App::pinch(const TwoFingers::Move& move) { workbench_.pinch(move); }

void App::context_lost() {
  workbench_.context_lost();
  sheets_.forget_pictures();
}

void App::frame(double real_seconds) {
  now_ = real_seconds;
  ++drawn_;
  notifier_.begin_frame(now_);
  widgets_.begin_frame();
  faults_.begin_frame(now_);
  keyboard_.read(sheets_.shown(), requests_);
  go_on();
  draw();
  run_guarded(kTheTextView, [&] {
    follower_.keep_pace();
    // No notice interrupts the reader while a sheet covers the run.
    notifier_.follow(run_.timeline(), run_.verdict(), health_at(run_.health(), run_.world().now()),
                     run_.played() && !sheets_.any() && !activities_.scenario());
  });
  keyboard_.pass_tab_on(sheets_.shown());
  if (own_text_size_) fit_text_to_screen();
  handle();
  run_guarded(kTheTextView, [&] {
    publisher_.publish(now_, run_, activities_.elements_json(tutor_.lesson(), workbench_.picture_in_words()), here());
  });
  if (const auto news = sheets_.news()) notifier_.say(*news);
  // The dimming behind a sheet fades in over several frames, so keep drawing until it has finished.
  if (const float dimmed = ImGui::GetCurrentContext()->DimBgRatio; dimmed > 0 && dimmed < 1) frames_.need(2);
  frames_.drawn(now_);
  notifier_.end_frame();
}

/// Does one frame's share of the background work.
void App::go_on() {
  bool arrived = false;
  if (const auto reason = faults_.attempt("run", [&] { arrived = !waits_behind_home() && run_.advance(now_); });
      reason && !mend_run(*reason))
    notifier_.tell({.tone = Tone::bad, .title = trf("The run failed: {}.", *reason)});
  if (arrived) frames_.need(2);
  run_guarded(kTheOtherFuture, [&] { go_on_with_futures(); });
  if (faults_.is_new(tr(kTheOtherFuture))) futures_.forget();
  if (!faults_.contain(tr(kTheVerdict), [&] { run_.judge_it(); }) && faults_.is_new(tr(kTheVerdict)))
    faults_.attempt({}, [&] { run_.leave_unjudged(faults_.sentence(tr(kTheVerdict))); });
  run_guarded(kTheSearch, [&] { go_on_shrinking(); });
  if (faults_.is_new(tr(kTheSearch))) faults_.attempt({}, [&] { shrinking_.cancel(); });
  sweeper_.shown(now_);
  run_guarded(kTheCures, [&] {
    cures_.shown(now_);
    if (cures_.needs_frames() && cures_.advance()) tell_of_cures();
  });
  if (faults_.is_new(tr(kTheCures))) cures_.forget();
  run_guarded(kTheLesson, [&] { tutor_.follow(reader()); });
  if (faults_.is_new(tr(kTheLesson))) tutor_.measure_anew();
  run_guarded(kTheHomework, [&] { notebook_.follow(tutor_.lesson(), run_); });
  run_guarded(kTheLesson, [&] { go_on_with_activities(); });
  go_on_grading();
  run_guarded(kTheSearch, [&] { go_on_designing(); });
  point_at_code();
  tell_of_embed();
  tell_of_right_to_left();
  run_guarded(kTheExport, [&] { exporter_.go_on(sheets_.any()); });
  if (faults_.is_new(tr(kTheExport))) run_.interrupt();  // An interrupt makes the exporter drop its task.
}

/// Guards a part that has no area of its own on the screen, so its fault is reported in a notice.
void App::run_guarded(const char* part, const std::function<void()>& work) {
  if (!faults_.contain(tr(part), work) && faults_.is_new(tr(part)))
    notifier_.tell({.tone = Tone::bad, .title = faults_.sentence(tr(part))});
}

void App::do_guarded(const std::function<void()>& work) {
  const auto reason = faults_.attempt("request", work);
  if (reason && !mend_run(*reason)) notifier_.tell({.tone = Tone::bad, .title = trf("This failed: {}.", *reason)});
}

/// Repairs the run if a fault left it in the middle of an event. Returns true if it did.
bool App::mend_run(const std::string& reason) {
  const bool was_half_done = run_.is_half_done();
  // Repairing ends by destroying the half-updated state, which may fail too.
  faults_.attempt({}, [&] { run_.mend(reason); });
  if (run_.is_half_done()) throw std::runtime_error(reason);  // The whole page must restart.
  if (!run_.is_open()) open_first();
  frames_.need();
  return was_half_done;
}

FirstSteps::Now App::reader() const {
  return {.playing = run_.playback().playing(),
          .selected = std::holds_alternative<NodeId>(run_.selection().what),
          .sharing = sheets_.shown() == Sheet::share,
          .phone = workbench_.phone()};
}

void App::draw() {
  if (drawing_.on() && !drawing_.shows(run_.scenario().text)) {
    drawing_.end();
    platform_.text_runs(run_.scenario().text);
  }
  workbench_.make_room_to_read(static_cast<bool>(tutor_.lesson().lesson()), tutor_.lesson().active());
  // A goal's buttons branch the timeline, and the lane of the old branch would only confuse the reader.
  const LessonGuide& lesson = tutor_.lesson();
  const bool without_futures = options_.embed || drawing_.on() ||
                               (lesson.active() && (workbench_.phone() || lesson.picture() || lesson.hides_future() ||
                                                    lesson.at_verdict() || lesson.step().goal));
  workbench_.make_room_for_futures(
      without_futures ? 0 : future_lanes(run_.timeline(), futures_, workbench_.phone() ? 1 : kMostFutureLanes).size());
  workbench_.make_room_for_activity(activities_.figure() != nullptr, activities_.incident() != nullptr);
  const Panes panes = workbench_.panes();
  PaneChoice choice = workbench_.choice();
  if (panes.lower.empty() && choice.controls == EmbedControls::full) choice.controls = EmbedControls::min;
  const PanelContext context{.ui = {theme_, widgets_, panes.phone},
                             .faults = faults_,
                             .timeline = run_.timeline(),
                             .scenario = run_.scenario(),
                             .index = run_.index(),
                             .playback = run_.playback(),
                             .verdict = run_.verdict(),
                             .judge = run_.judge(),
                             .lesson = tutor_.lesson(),
                             .shrinking = shrinking_,
                             .sweeper = sweeper_,
                             .cures = cures_,
                             .futures = futures_,
                             .before = run_.before(),
                             .selection = run_.selection(),
                             .requests = requests_,
                             .panes = choice,
                             .phone = panes.phone,
                             .seeking = run_.seeking(),
                             .pointed = &pointed_,
                             .figure = activities_.figure(),
                             .incident = activities_.incident()};
  pointed_ = {.shown = pointed_.next};
  if (sheets_.shown() == Sheet::gallery) {
    draw_sheet(context);
    return keyboard_.look_for_menus();
  }
  const bool hint = tutor_.first_steps().shown() && !exporter_.posing();
  workbench_.draw(context, panes,
                  {.now = now_,
                   .notice = exporter_.posing() ? nullptr : notifier_.notice(),
                   .hint = hint,
                   .bare = exporter_.posing_bare()},
                  stage_commands_);
  if (sheets_.any()) draw_sheet(context);
  keyboard_.look_for_menus();
  // On a phone, a notice takes the hint's place.
  if (hint && !(panes.phone && notifier_.notice()))
    draw_first_steps(context, panes.stage, tutor_.first_steps().words(reader()));
}

/// A sheet that fails to draw is closed, because the reader cannot close a sheet that is not drawn.
void App::draw_sheet(const PanelContext& context) {
  const char* name = Sheets::words_for(sheets_.shown());
  const auto draw = [&] {
    sheets_.shown() == Sheet::homework ? draw_homework(context) : sheets_.draw(context, here());
  };
  if (netsplit::run_guarded(context, name, draw)) return;
  sheets_.close();
  if (ImGui::GetCurrentContext()->OpenPopupStack.Size > 0) ImGui::ClosePopupToLevel(0, false);
  notifier_.tell({.tone = Tone::bad, .title = faults_.sentence(name)});
}

/// Tells the embed's author what is wrong with it, once no other notice is showing.
void App::tell_of_embed() {
  if (embed_trouble_.empty() || notifier_.notice() || run_.seeking()) return;
  notifier_.tell({.tone = Tone::waiting, .title = std::move(embed_trouble_)});
  embed_trouble_.clear();
}

void App::tell_of_right_to_left() {
  if (!fallback_glyphs().has_drawn_right_to_left() || notifier_.notice() || std::exchange(told_of_right_to_left_, true))
    return;
  notifier_.tell({.tone = Tone::waiting,
                  .title = tr("Right-to-left text may be out of order here"),
                  .text = tr("The text view of the web page shows it as written. Open it from the menu, or with Tab.")},
                 Notifier::kLong);
}

ActionContext App::here() const {
  return {run_.timeline(),
          run_.scenario(),
          run_.playback(),
          run_.selection(),
          workbench_.choice(),
          workbench_.views(),
          sheets_.scenarios(),
          theme_.dark,
          workbench_.phone(),
          theme_.text_percent,
          !run_.verdict().claim.empty(),
          &sweeper_,
          run_.before(),
          workbench_.chosen_view(),
          &drawing_,
          &futures_,
          &cures_,
          run_.verdict().tone == Tone::bad,
          workbench_.shows_logs(),
          workbench_.picture_in_words()};
}

void App::ask(std::string_view action) {
  if (sheets_.shown() == Sheet::gallery) sheets_.follow_list(action);
  if (auto request = request_for(action, here())) requests_.push_back(std::move(*request));
  frames_.need();
}

/// Larger text scales everything, so the layout is that of a smaller window.
void App::set_text_size(int percent) {
  theme_.text_percent = std::clamp(percent, kTextSizes.front(), kTextSizes.back());
  frames_.need();
}

std::optional<std::string> App::link_to_keep() {
  if (std::exchange(kept_, run_.changes()) == run_.changes()) return std::nullopt;
  std::string link = sharer_.plain_fragment();
  const std::string own = std::string(kOwnScenarios) + run_.scenario().name;
  if (!options_.embed && !tutor_.lesson().active() && !activities_.scenario() && platform_.kept(kPlace) == own)
    platform_.keep(kOwnFaults + own, run_.timeline().commands().empty() ? "" : link);
  return link;
}

void App::tell_of_beginning_anew(const std::string& reason, bool back) {
  const char* what =
      back ? tr("Your run has been restored.")
           : tr("It failed twice with the run that was open. The browser's Back button leads to that run.");
  notifier_.tell({.tone = Tone::waiting, .title = trf("Netsplit failed and restarted: {}", reason), .text = what});
}

void App::seek_to(Time at) {
  if (activities_.incident()) return;
  activities_.figure() ? activities_.figure()->seek(at) : run_.seek(at);
  frames_.need(2);
}

void App::set_playing(bool playing) {
  if (activities_.figure()) activities_.figure()->set_playing(playing);
  if (!activities_.scenario() && run_.playback().playing() != playing) run_.play_pause();
  frames_.need(2);
}

}  // namespace netsplit
