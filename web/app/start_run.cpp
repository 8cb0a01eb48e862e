// How a loaded scenario replaces the run on the screen.
#include <utility>

#include "core/edit/draft.h"
#include "web/app/app.h"
#include "web/base/words.h"
#include "web/model/gallery/paths.h"

namespace netsplit {

void App::run_again(std::optional<std::uint64_t> seed) {
  const LoadOptions options{seed, run_.how().mutation};
  auto loaded = load_stage(run_.scenario().text, run_.scenario().name, options);
  if (const auto* error = std::get_if<InputError>(&loaded)) return fail(*error);
  start(std::get<Scenario>(std::move(loaded)), options);
  run_.begin_warm();
  notifier_.tell({Tone::active, trf("A new run with seed {}", run_.scenario().seed), {}, {}}, Notifier::kShort);
}

void App::start(Scenario scenario, const LoadOptions& options) {
  if (!run_.is_open() || scenario.name != run_.scenario().name) {
    imported_files_.clear();
    postponed_.clear();
  }
  activities_.end();
  was_at_verdict_ = false;
  // What was said, or waits to be said, is about another run.
  notifier_.tell_step({});
  platform_.set_status({});
  begin_run(std::move(scenario), options);
  sharer_.note_step_in_address(false);

  notebook_.open(run_.scenario());
  tutor_.open();
  lesson_changed_run_ = lesson_changed_run_ && run_.scenario().text != tutor_.own_text();
}

void App::begin_run(Scenario scenario, const LoadOptions& options) {
  if (!options_.embed) lead_along(find_path(platform_.kept(kPathPlace)), scenario);
  notebook_.lead_along(scenario);
  run_.open(std::move(scenario), options);
  faults_.forget();
  futures_.forget();
  shrinking_.forget();
  sweeper_.follow(run_.scenario());
  cures_.follow(run_.scenario());
  workbench_.begin_run(run_.scenario());
  sheets_.close();
  const Scenario& opened = run_.scenario();
  platform_.set_title((opened.title.empty() ? opened.name : opened.title) + " \xe2\x80\x93 Netsplit");
  frames_.need();
  publisher_.begin_run();
  // What is drawn has changed, or there is another run: that is known when the change has been made.
  if (!drawing_.on()) platform_.text_runs(opened.text);
  if (!opened.program) return;
  tutor_.end_first_steps();
  if (!opened.is_recording() && !activities_.scenario() && !options_.embed) platform_.edit_code(false);
}

void App::provoke(const std::string& part, const std::string& how) {
  if (part != "event") return faults_.provoke(part, how);
  Scenario scenario = run_.scenario();
  scenario.spec.monitors.push_back(FaultGuard::provoked_from(run_.world().now(), how));
  start(std::move(scenario), LoadOptions(run_.how()));
}

}  // namespace netsplit
