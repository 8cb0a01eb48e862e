#include "web/workbench/smallest_run.h"

#include <utility>

#include "web/base/words.h"

namespace netsplit {
namespace {

std::string what_is_left(const search::Size& now, const search::Size& before) {
  if (before.choices > 0)
    return trf("It needs {} of {} nodes, {} of {} choices and {} of {} events.", now.nodes, before.nodes, now.choices,
               before.choices, now.events, before.events);
  return trf("It needs {} of {} nodes, {} of {} faults and {} of {} events.", now.nodes, before.nodes, now.faults,
             before.faults, now.events, before.events);
}

}  // namespace

bool SmallestRun::handle(const Request& asked) {
  return dispatch(asked, [&](const request::Shrink& r) { shrink(r.what); });
}

void SmallestRun::advance() {
  if (session_.fails_in(later("The search for the smallest run"), [&] { go_on_shrinking(); }))
    session_.faults.attempt({}, [&] { shrinking_.cancel(); });
}

void SmallestRun::shrink(request::Shrink::What what) {
  using What = request::Shrink::What;
  switch (what) {
    case What::begin:
      if (run_.verdict().claim.empty()) return;
      run_.interrupt();
      run_.playback().pause();
      shrinking_.begin(run_.verdict().claim);
      // That pane has the progress, and then the story.
      if (session_.screen.choice().is_workbench()) session_.screen.open_view(kLessonView);
      return session_.notifier.tell({.tone = Tone::active, .title = tr("Shrinking this run"), .progress = 0});
    case What::enough: return shrinking_.enough();
    case What::cancel: shrinking_.cancel(); return session_.notifier.dismiss();
    case What::back:
      if (!shrinking_.made_of()) return;
      const Link whole = *shrinking_.made_of();
      auto loaded = whole.scenario_text.empty()
                        ? load_builtin(whole.scenario_name, {whole.seed, whole.mutation})
                        : load_scenario(whole.scenario_text, shrinking_.name(), {whole.seed, whole.mutation});
      if (const auto* error = std::get_if<InputError>(&loaded)) return session_.fail(*error);
      session_.start(std::get<Scenario>(std::move(loaded)), {whole.seed, whole.mutation});
      run_.replay(whole);
  }
}

void SmallestRun::go_on_shrinking() {
  if (!shrinking_.working()) return;
  if (const auto outcome = shrinking_.go_on()) return open_smallest(*outcome);
  session_.notifier.show_progress(shrinking_.share());
}

/// Replaces the original run with the shrunk one, positioned where the claim breaks.
void SmallestRun::open_smallest(const Shrinking::Outcome& outcome) {
  const bool smaller = outcome.smallest && outcome.smallest->size.weight() < outcome.before.weight();
  if (!smaller) {
    session_.notifier.tell(
        {.tone = Tone::waiting,
         .title = tr("No smaller run was found"),
         .text = outcome.cause.empty()
                     ? tr("Whenever anything was left out, the claim held.")
                     : tr("Whenever anything was left out, the claim held, or the cause was another.")},
        Notifier::kLong);
    return;
  }
  const search::FailingRun& smallest = *outcome.smallest;
  const std::string name = run_.scenario().name;
  Link made_of = run_.link();
  session_.notifier.dismiss();
  session_.start(smallest.scenario, {});
  Link link;
  link.commands = smallest.commands;
  link.at = smallest.broken.at;
  link.reached = smallest.until;
  run_.replay(link, {.tone = Tone::active,
                     .title = tr("The smallest known run that breaks this claim"),
                     .text = what_is_left(smallest.size, outcome.before),
                     .lasts = Notifier::kLong});
  run_.selection().record(smallest.broken.record);
  shrinking_.opened(outcome, name, std::move(made_of));
}

}  // namespace netsplit
