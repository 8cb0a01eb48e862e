#include "web/workbench/settings.h"

#include <algorithm>
#include <utility>

#include "core/edit/draft.h"
#include "web/base/words.h"
#include "web/workbench/keep_if_own.h"

namespace netsplit {
namespace {

bool have_the_same_nodes(const Scenario& a, const Scenario& b) {
  return std::equal(a.spec.hosts.begin(), a.spec.hosts.end(), b.spec.hosts.begin(), b.spec.hosts.end(),
                    [](const HostSpec& x, const HostSpec& y) { return x.name == y.name; });
}

bool keeps_node_ids(const Scenario& before, const Scenario& after) {
  const auto& hosts = before.spec.hosts;
  return hosts.size() <= after.spec.hosts.size() &&
         std::equal(hosts.begin(), hosts.end(), after.spec.hosts.begin(),
                    [](const HostSpec& a, const HostSpec& b) { return a.name == b.name; });
}

}  // namespace

bool Settings::handle(const Request& asked) {
  return dispatch(
      asked, [&](const request::Turn& r) { turn(r); }, [&](const request::Compare& r) { compare(r.with); },
      [&](const request::LayBeside& r) { session_.futures.lay_beside(r.id); },
      [&](const request::GoOver&) { session_.futures.go_over(); });
}

void Settings::follow(RunChange change) {
  if (change == RunChange::setting) keep_if_own(session_.platform, session_.futures.latest().scenario);
}

void Settings::compare(const std::string& with) {
  Screen& screen = session_.screen;
  screen.tell_view("state", with);
  // The lower pane has room only for the headline.
  if (!screen.choice().large && !screen.phone()) screen.toggle(request::Pane::large);
}

void Settings::turn(const request::Turn& asked) {
  const OpenedScenario& latest = session_.futures.latest();
  LoadOptions how = latest.how;
  for (const Edit& edit : asked.patch)
    if (edit.place == "/seed") how.seed.reset();  // The seed is written into the text instead.
  const auto patched = latest.scenario.document().with(asked.patch);
  const auto* next = std::get_if<ScenarioDocument>(&patched);
  const auto refuse = [&](const InputError& error) {
    session_.notifier.tell({.tone = Tone::waiting,
                            .title = trf("{} cannot be {} here", asked.name, asked.to),
                            .path = error.path,
                            .text = error.message},
                           Notifier::kLong);
  };
  if (!next) return refuse(std::get<InputError>(patched));
  if (ScenarioDocument design = *next;
      !designs_.challenges().allows(design, {.what = request::Draw::What::set, .patch = asked.patch}))
    return;
  if (asked.only_observes) {
    edit_monitoring(*next, {asked.name, asked.from, asked.to});
    return;
  }
  auto loaded = load_scenario(*next, latest.scenario.name, how);
  if (const auto* error = std::get_if<InputError>(&loaded)) return refuse(*error);
  if (!asked.held) session_.notifier.say(asked.name + " " + asked.to);
  if (next->json() != latest.scenario.text) designs_.challenges().forget_test();
  if (!have_the_same_nodes(std::get<Scenario>(loaded), latest.scenario)) {
    // With different nodes this is a new run, not a variant: the reader's commands would hit the wrong nodes.
    const Time looked_at = run_.aimed_at();
    const Playback playback = run_.playback();
    session_.rerun(std::get<Scenario>(std::move(loaded)), how);
    keep_if_own(session_.platform, run_.scenario());
    run_.playback() = playback;
    return run_.go_to(looked_at);
  }
  session_.futures.turn({std::get<Scenario>(std::move(loaded)), std::move(how)},
                        {asked.name, asked.from, asked.to, asked.hold, asked.held});
  // The reader may not stay to see the run.
  if (!asked.held) keep_if_own(session_.platform, session_.futures.latest().scenario);
}

bool Settings::edit_monitoring(const ScenarioDocument& document, Futures::Turn change) {
  if (session_.screen.is_drawing()) return designs_.write(document.text());
  const LoadOptions how = session_.futures.latest().how;
  auto loaded = load_stage(document, run_.scenario().name, how);
  if (const auto* error = std::get_if<InputError>(&loaded)) {
    session_.fail(*error);
    return false;
  }
  auto& scenario = std::get<Scenario>(loaded);
  if (!keeps_node_ids(run_.scenario(), scenario)) run_.show_script(run_.world().now());
  change.hold = fnv1a(document.text());
  session_.futures.turn({std::move(scenario), how}, std::move(change));
  return true;
}

}  // namespace netsplit
