// Changes a setting of the scenario and shows the resulting run.
#include <algorithm>
#include <utility>

#include "core/text/json_edit.h"
#include "web/app/app.h"
#include "web/app/keep_if_own.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

bool have_the_same_nodes(const Scenario& a, const Scenario& b) {
  return std::equal(a.spec.hosts.begin(), a.spec.hosts.end(), b.spec.hosts.begin(), b.spec.hosts.end(),
                    [](const HostSpec& x, const HostSpec& y) { return x.name == y.name; });
}

}  // namespace

void App::turn(const request::Turn& asked) {
  const OpenedScenario& latest = futures_.latest();
  LoadOptions how = latest.how;
  if (asked.path == "/seed") how.seed.reset();  // The seed is written into the text instead.
  const auto text = with_value_at(latest.scenario.text, asked.path, asked.value);
  if (!text) return;
  if (std::string design = *text; !obeys_challenge(design, {.what = request::Draw::What::set, .option = asked.path}))
    return;
  if (asked.path == "/nodes") {  // Nodes were added to observe the run, so the reader's commands stay.
    edit_monitoring(*text, {asked.name, asked.from, asked.to});
    return;
  }
  auto loaded = load_scenario(*text, latest.scenario.name, how);
  if (const auto* error = std::get_if<InputError>(&loaded))
    return notifier_.tell({.tone = Tone::waiting,
                           .title = trf("{} cannot be {} here", asked.name, asked.to),
                           .path = error->path,
                           .text = error->message},
                          Notifier::kLong);
  if (!asked.held) notifier_.say(asked.name + " " + asked.to);
  if (*text != latest.scenario.text) designing_.forget_test(platform_, drawing_.level);
  if (!have_the_same_nodes(std::get<Scenario>(loaded), latest.scenario)) {
    // With different nodes this is a new run, not a variant: the reader's commands would hit the wrong nodes.
    const Time looked_at = run_.aimed_at();
    const Playback playback = run_.playback();
    begin_run(std::get<Scenario>(std::move(loaded)), how);
    keep_if_own(platform_, run_.scenario());
    tutor_.take_up();
    run_.playback() = playback;
    return run_.go_to(looked_at);
  }
  futures_.turn({std::get<Scenario>(std::move(loaded)), std::move(how)},
                {asked.name, asked.from, asked.to, asked.hold, asked.held});
  // The reader may not stay to see the run.
  if (!asked.held) keep_if_own(platform_, futures_.latest().scenario);
}

void App::go_on_with_futures() {
  futures_.advance();
  if (std::exchange(taken_up_, run_.replaced()) == run_.replaced()) return;
  const Scenario& now = run_.scenario();
  // In a drawn system, a changed setting is recorded like any other edit.
  if (drawing_.on() && !drawing_.shows(now.text)) drawing_.made({now.text, tr("A setting was changed."), {}});
  keep_if_own(platform_, futures_.latest().scenario);
  shrinking_.forget();
  sweeper_.follow(run_.scenario());
  cures_.follow(run_.scenario());
  tutor_.take_up();
  frames_.need(2);
}

}  // namespace netsplit
