#include "core/search/alerts/control_runs.h"

#include <fmt/format.h>

#include <algorithm>
#include <cassert>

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

struct ControlRuns::Playing {
  Playing(Scenario changed, Time until) : scenario(std::move(changed)), trial(scenario, {}, until) {}
  Scenario scenario;
  Trial trial;
};

ControlRuns::ControlRuns(Scenario scenario, std::span<const PlacedCommand> commands) : scenario_(std::move(scenario)) {
  std::vector<ScriptedCommand>& faults = scenario_.spec.script;
  for (const PlacedCommand& placed : commands) faults.push_back({placed.at, placed.command});
  sort_stably(faults, [](const ScriptedCommand& a, const ScriptedCommand& b) { return a.at < b.at; });
}

ControlRuns::~ControlRuns() = default;

std::size_t ControlRuns::controls_wanted() const {
  const std::size_t faults = scenario_.spec.script.size();
  return faults <= 1 ? faults : faults <= kMostSingleFaults ? 1 + faults : 1;
}

/// The first control run has no fault, and each later one lacks the next fault.
void ControlRuns::begin_next() {
  playing_.reset();
  if (controls_.size() == controls_wanted()) return;
  Scenario changed = scenario_;
  std::vector<ScriptedCommand>& script = changed.spec.script;
  if (controls_.empty())
    script.clear();
  else
    script.erase(script.begin() + std::ssize(controls_) - 1);
  playing_ = std::make_unique<Playing>(std::move(changed), until_);
}

void ControlRuns::advance(std::uint64_t events) {
  assert(behind());
  Trial& trial = playing_->trial;
  if (!trial.advance(events)) return;
  Control& control = controls_.emplace_back();
  for (const OutageTimeline& outage : outages_of(trial.world(), trial.health()))
    control.push_back({outage.began, outage.ended});
  for (const Activation& alert : activations_of(alert_events(trial.world())))
    if (alert.firing != kForever) control.push_back({alert.pending, alert.inactive, promql::to_string(alert.labels)});
  begin_next();
}

int ControlRuns::percent_done() const {
  assert(behind());
  const auto of_this = static_cast<std::size_t>(playing_->trial.world().now() / (until_ / 100 + ms(1)));
  return static_cast<int>((100 * controls_.size() + of_this) / controls_wanted());
}

bool ControlRuns::fires_without(const OutageTimeline& outage) const {
  return std::any_of(controls_.begin(), controls_.end(), [&](const Control& control) {
    const auto has = [&](const std::string& alert, Time from, Time to) {
      return std::any_of(control.begin(), control.end(),
                         [&](const Span& s) { return s.alert == alert && s.from <= to && s.to >= from; });
    };
    return !has({}, outage.began - kOutageShift, std::min(outage.ended, outage.paged)) &&
           has(outage.labels, outage.pending, outage.firing);
  });
}

AlertReport ControlRuns::report(const World& world, const RunHealth& health, AlertScope scope) {
  for (;;) {
    scope.unrelated = unrelated_;
    AlertReport report = alert_report(world, health, scope);
    for (OutageTimeline& outage : report.outages) {
      if (outage.verdict != OutageTimeline::Verdict::paged) continue;
      if (!behind() && until_ < outage.paged) {
        until_ = world.now();
        controls_.clear();
        begin_next();
      }
      if (behind()) {
        outage.verdict = OutageTimeline::Verdict::unknown;
        outage.reason =
            fmt::format("{} paged, and control runs are checking whether it has another cause", outage.alert);
      } else if (fires_without(outage)) {
        unrelated_.emplace_back(outage.labels, outage.pending);
      }
    }
    if (unrelated_.size() == scope.unrelated.size()) return report;
  }
}

}  // namespace netsplit::search
