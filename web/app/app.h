#pragma once
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/importer.h"
#include "web/app/activities.h"
#include "web/app/designing.h"
#include "web/app/exporter.h"
#include "web/app/follower.h"
#include "web/app/keyboard.h"
#include "web/app/notebook.h"
#include "web/app/publisher.h"
#include "web/app/sharer.h"
#include "web/app/sheets.h"
#include "web/app/tutor.h"
#include "web/app/workbench.h"
#include "web/base/fault_guard.h"
#include "web/base/platform.h"
#include "web/base/redraw_schedule.h"
#include "web/model/draw/drawing.h"
#include "web/model/futures/futures.h"
#include "web/model/run/notifier.h"
#include "web/model/run/open_run.h"
#include "web/model/run/options.h"
#include "web/model/run/shrinking.h"
#include "web/model/sweep/cures.h"
#include "web/model/sweep/sweeper.h"

namespace netsplit {

namespace aws_view {
struct File;
}

/// The playground: its parts, what happens to them in a frame, and which of them each request is for. The platform feeds it
/// input through ImGui and calls frame(), but only when wants_frame() says so: a paused app draws nothing.
class App {
 public:
  App(Platform& platform, const AppOptions& options);
  ~App();

  /// The start when the address names nothing: the home screen.
  void open_start();
  /// Each replaces the run, or leaves it as it was and says why.
  void open_first();
  bool open_named(std::string_view name);
  /// The same, and begins its lesson: at this step, counted from 1, or else where the reader left it. Step 0 is the workbench.
  void open_lesson(std::string_view name, std::optional<int> step);
  /// The same after a reload: only a lesson that was under way goes on.
  void open_address(std::string_view name);
  bool open_text(std::string_view text, std::string_view name);
  bool open_link(std::string_view link);
  /// Text from the clipboard or a dropped file: a link or a scenario.
  bool open_anything(std::string_view bytes, std::string_view name);
  /// Files that were dropped together, by name. Only homework results and those about AWS can be opened so.
  void open_several(std::vector<std::pair<std::string, std::string>> files);
  /// What is wrong with a scenario's text, in a line; empty when it can run.
  static std::string complaint_about(std::string_view text);
  /// The same for a file that was edited on disk: says that it was read again.
  bool reopen(std::string_view text, std::string_view name);
  /// Reports input that could not even be read. The open run stays.
  void refuse(std::string_view what, std::string_view why);

  /// What the page around an embed may ask for: a moment, and whether time runs. It can do nothing that a link could not.
  void seek_to(Time at);
  void set_playing(bool playing);
  /// The fragment, without its "#", of a link to this run, moment and view; empty when the run does not fit into one.
  std::string link_here() { return sharer_.fragment(); }
  /// The same without the run's hash, to reopen the run if the program has to restart. Returns nothing unless the run
  /// has changed since the last call.
  std::optional<std::string> link_to_keep();
  /// Reports that the program has restarted after this failure. `back`: the earlier run is open again.
  void tell_of_beginning_anew(const std::string& reason, bool back);

  /// Opens a sheet by name: gallery, share, source or about.
  void show(std::string_view sheet);

  /// Device pixels a unit that the next frame has to be drawn with, for a picture to be saved; 0: those of the screen.
  float picture_scale() const { return exporter_.picture_scale(); }
  /// To be called when the frame has been rendered into Dear ImGui's draw data, which `render` draws with the graphics card.
  /// True when the frame was for a picture and not for the screen.
  bool take_picture(const std::function<void()>& render) {
    return exporter_.take_picture(theme_.colours.background, render);
  }
  /// The platform's report on a video: "ready", "refused" with the reason, "cancelled", or "saved" with the file's
  /// name.
  void filmed(std::string_view what, std::string_view words) { exporter_.filmed(what, words); }

  /// New frame, simulate, draw.
  void frame(double real_seconds);
  /// Runs work that the reader asked for. If it fails halfway, a notice says so and the page goes on.
  void do_guarded(const std::function<void()>& work);
  FaultGuard& faults() { return faults_; }
  /// For tests: this part fails from now on (FaultGuard::provoke); or the "event" that comes next at the moment shown, in a run that
  /// begins anew.
  void provoke(const std::string& part, const std::string& how);
  bool wants_frame(double real_seconds) const;
  /// Input came: the next frames are needed.
  void wake(double real_seconds);

  /// The text of the system that is drawn was changed in an editor. False when none is drawn, or this one can't run.
  bool write(std::string_view text);
  /// Something done in the lesson by other means than the panel: "go.2", "choose.0", "type" with a text; see lesson_words.h.
  void learn(std::string_view action, std::string_view text);

  /// What the editor of lessons needs of the open run: see web/toolchain/types/lesson.d.ts.
  std::string authoring_json() const;
  /// Gives the scenario this title and lesson (JSON; empty for none), and stores it as one of the reader's own. With
  /// `scripts_faults`, what was done by hand becomes part of it. Returns why it was refused, or an empty text.
  std::string write_lesson(std::string_view title, std::string_view lesson, bool scripts_faults);

  /// For the editor of code: the exercise of this name, or without a name the open scenario. See web/toolchain/types/code.d.ts.
  std::string code_scenario(const std::string& name) const;
  /// Opens an exercise, or a new scenario for the workload of this name.
  void open_code(const std::string& name);
  /// Each replaces the run by one of the scenario `name` with the reader's code. The address stays.
  void run_code(std::string_view name, std::string_view text, std::uint64_t seed);
  void open_failure(std::string_view name, std::string_view link);
  void hand_in_code(const std::string& name, std::string_view code, bool passes) {
    notebook_.note_code(name, code, passes);
  }

  /// Lines of results that a worker of the sweep has made.
  void swept(unsigned worker, std::string_view lines, double real_seconds);
  /// The workers of the sweep cannot go on.
  void sweep_failed(std::string_view why);
  /// A report of the worker for drawings; an empty object if it has failed.
  void design_reported(std::string_view report);

  /// Performs the Action with this id, for requests from outside the picture. An unavailable action is ignored.
  void ask(std::string_view action);
  /// Moves the keyboard focus into the picture, from the element before it (1) or after it (-1).
  void walk_in(int direction) { keyboard_.walk_in(direction); }

  void set_dark(bool dark);
  void set_reduced_motion(bool reduced) { options_.reduced_motion = reduced; }
  /// Device pixels per unit; true when the fonts were made anew.
  bool set_scale(float scale);
  /// The reader's zoom factor. The platform multiplies the pixels per unit by it.
  float text_scale() const { return static_cast<float>(theme_.text_percent) / 100; }
  /// The platform's report on whether the text reached the clipboard.
  void copied(bool ok) { sharer_.copied(ok); }
  /// Two fingers touched, or moved.
  void pinch(const TwoFingers::Move& move);
  void context_lost();
  void context_restored() { workbench_.stage().on_context_restored(); }

  const Theme& theme() const { return theme_; }
  /// What tests may read, as JSON: "state", "moment" (a part of it that costs nothing), "nodes", "widgets", "view" or "text"; and
  /// "host", what the page around an embed may know. "gallery" is what that lists, for the page's own list; empty without it.
  std::string probe(std::string_view what) const;

 private:
  bool begin_view_of_address();
  bool open_chosen(const std::string& name);
  bool open_imported(const Importer& importer, std::string_view text, std::string_view name, bool into_open_run);
  void open_sample(std::string_view kind);
  bool open_aws_files(std::vector<aws_view::File> files, const std::string& unused);
  bool open_history(std::string_view text, std::string_view name);
  void start(Scenario scenario, const LoadOptions& options);
  void begin_run(Scenario scenario, const LoadOptions& options);
  std::string keep_place(const std::string& name, std::string_view own);
  bool open_own(const std::string& text, const std::string& place);
  void fail(const InputError& error);

  void go_on();
  void run_guarded(const char* part, const std::function<void()>& work);
  bool mend_run(const std::string& reason);
  ActionContext here() const;
  void set_text_size(int percent);
  void draw();
  void draw_sheet(const PanelContext& context);
  void handle();
  void handle(const Request& request);
  void shrink(request::Shrink::What what);
  void go_on_shrinking();
  void open_smallest(const Shrinking::Outcome& outcome);
  void learn(const request::Learn& asked);
  void rerun_lesson(Scenario scenario);
  void sweep(const request::Sweep& asked);
  void cure(const request::Cure& asked);
  void tell_of_cures();
  void open_cured(std::size_t cure);
  void turn(const request::Turn& asked);
  void go_on_with_futures();
  void open_trial(std::uint64_t trial);
  void run_again(std::optional<std::uint64_t> seed);
  // app_activities.cpp
  bool begin_activity(std::string_view view, const Link* promised = nullptr);
  void replace_run(Scenario scenario);
  void end_activity(bool keeps_run);
  bool passes_activity(const Request& asked);
  void use_figure(const request::UseFigure& asked);
  void make_figure(std::string_view json);
  void begin_lesson_or_game();
  void go_on_with_activities();
  // app_authoring.cpp
  std::string own_copy(const std::string& original, bool scripts_faults) const;
  void edit_lesson();
  const std::string& authored_text() const;
  // app_code.cpp
  void edit_code();
  void point_at_code();
  // app_presenting.cpp
  void toggle_presenting();
  void fit_text_to_screen();
  // app_monitoring.cpp
  void add_monitoring();
  bool follow_monitors(Imported& imported, std::span<const UserFile> files);
  bool edit_monitoring(std::string_view text, Futures::Turn change);
  bool open_with_monitoring(std::string_view text, const std::string& name, std::string_view file, bool here);
  // app_homework.cpp
  bool refuses_homework();
  bool open_homework(std::string_view link);
  bool open_results(std::vector<std::pair<std::string, std::string>> files);
  void show_homework(std::optional<HomeworkSheet::Tab> tab = {});
  void draw_homework(const PanelContext& context);
  void start_grading();
  void go_on_grading();
  void do_homework(const request::Homework& asked);
  // app_challenge.cpp
  void go_on_designing();
  void follow_challenge();
  void play_challenge(const request::Draw& asked);
  void end_test(const challenge::Judgement& judgement);
  Expected<std::string> staged(std::string_view design, std::size_t level, std::size_t run) const;
  bool obeys_challenge(std::string& design, const request::Draw& asked);
  // app_drawing.cpp
  std::string fresh_title(std::string_view title);
  bool new_system(const std::string& of);
  void begin_drawing();
  void draw_system(const request::Draw& asked);
  bool make_change(const Drawing::Change& change);
  bool redraw(const Drawing::Change& change);
  void take_up(const Drawing::Change& version);
  void undo();
  void redo();
  void to_first_fault();
  std::string host_state() const;
  void tell_of_embed();
  void tell_of_right_to_left();
  bool waits_behind_home() const { return sheets_.shown() == Sheet::gallery && !run_.seeking(); }
  FirstSteps::Now reader() const;

  Platform& platform_;
  AppOptions options_;
  Theme theme_;
  WidgetLog widgets_;

  // Each member refers only to members declared before it.
  RedrawSchedule frames_;
  FaultGuard faults_{platform_};
  Notifier notifier_{platform_, frames_};
  OpenRun run_{notifier_, options_};
  Drawing drawing_;
  Workbench workbench_{options_, drawing_};
  Futures futures_{run_};
  Follower follower_{run_, workbench_};
  Shrinking shrinking_{run_};
  Sweeper sweeper_{platform_};
  Cures cures_{platform_};
  Notebook notebook_{platform_, notifier_, options_};
  Tutor tutor_{notebook_.lesson_storage(), notifier_, run_, workbench_, options_, [this](Scenario scenario) {
                 rerun_lesson(std::move(scenario));
               }};
  Activities activities_{platform_, notifier_, run_, options_, [this](Scenario run) { replace_run(std::move(run)); }};
  Exporter exporter_{platform_, frames_, notifier_, run_, workbench_, widgets_};
  Sharer sharer_{platform_, notifier_, run_, workbench_, tutor_, activities_};
  Sheets sheets_{platform_, options_, run_, workbench_, sharer_, exporter_};
  Keyboard keyboard_{platform_, frames_, run_, workbench_, widgets_};
  Publisher publisher_{platform_, notifier_};
  HomeworkSheet homework_sheet_;
  std::vector<homework::HandedIn> handed_in_;
  std::unique_ptr<homework::Grader> grader_;  ///< null without results

  Designing designing_;
  std::string embed_trouble_;  ///< what the address of this embed asks for and is not there; told once
  /// Those of the open scenario, which keeps neither monitors nor annotations. They may hold secrets, so they are never stored.
  std::vector<UserFile> imported_files_;
  std::vector<Request> requests_;
  std::vector<Request> postponed_;  ///< until the run of a changed setting has arrived
  std::vector<Command> stage_commands_;
  std::optional<int> own_text_size_;  ///< the reader's, while presenting sets another
  PointedName pointed_;
  std::string code_place_;  ///< what the editor of code was last told to show
  homework::GradingSeeds grading_seeds_;
  bool lesson_changed_run_ = false;  ///< by a slider or its settings, which are no part of the scenario
  bool was_at_verdict_ = false;
  bool told_of_right_to_left_ = false;
  double now_ = 0;
  std::uint64_t drawn_ = 0;     ///< frames
  std::uint64_t taken_up_ = 0;  ///< how often another future had come on the screen
  std::uint64_t kept_ = 0;      ///< changes of the run when a link to it was kept
};

}  // namespace netsplit
