#include "core/search/alerts/control_runs.h"

#include <algorithm>
#include <utility>

#include "core/base/sort_stably.h"
#include "core/search/alerts/activations.h"
#include "core/search/trial.h"

namespace netsplit::search {
namespace {

/// With more faults than this, only the run without any is made.
constexpr std::size_t kMostSingleFaults = 8;
/// Random errors form outages at other moments in a control run, and an alert may be about one that was so much earlier.
constexpr Duration kOutageShift = 5min;

}  // namespace

ControlRuns::ControlRuns(const Scenario& scenario, std::span<const PlacedCommand> commands)
    : scenario_(scenario), faults_(scenario.spec.script) {
  for (const PlacedCommand& placed : commands) faults_.push_back({placed.at, placed.command});
  sort_stably(faults_, [](const ScriptedCommand& a, const ScriptedCommand& b) { return a.at < b.at; });
}

ControlRuns::Control ControlRuns::play(std::vector<ScriptedCommand> script) const {
  Scenario changed = scenario_;
  changed.spec.script = std::move(script);
  Trial trial(changed, {}, reached_);
  while (!trial.advance(1'000'000)) {}
  Control control;
  for (const OutageTimeline& outage : outages_of(trial.world(), trial.health()))
    control.push_back({outage.began, outage.ended});
  for (const Activation& alert : activations_of(alert_events(trial.world())))
    if (alert.firing != kForever) control.push_back({alert.pending, alert.inactive, promql::to_string(alert.labels)});
  return control;
}

bool ControlRuns::fires_without(const OutageTimeline& outage, Time until) {
  if (faults_.empty()) return false;
  if (reached_ < outage.paged) {
    reached_ = until;
    controls_ = {play({})};
    for (std::size_t i = 0; i < faults_.size() && faults_.size() > 1 && faults_.size() <= kMostSingleFaults; ++i) {
      std::vector<ScriptedCommand> script = faults_;
      script.erase(script.begin() + static_cast<std::ptrdiff_t>(i));
      controls_.push_back(play(std::move(script)));
    }
  }
  return std::any_of(controls_.begin(), controls_.end(), [&](const Control& control) {
    const auto has = [&](const std::string& alert, Time from, Time to) {
      return std::any_of(control.begin(), control.end(),
                         [&](const Span& s) { return s.alert == alert && s.from <= to && s.to >= from; });
    };
    return !has({}, outage.began - kOutageShift, std::min(outage.ended, outage.paged)) &&
           has(outage.labels, outage.pending, outage.firing);
  });
}

}  // namespace netsplit::search
