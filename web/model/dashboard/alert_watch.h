#pragma once
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/search/alerts/alert_trial.h"
#include "core/timeline/timeline.h"
#include "web/model/run/run_index.h"

namespace netsplit::dashboard {

/// The alert report up to the latest moment that was shown. Seeking back keeps it, so that each of its moments can be visited.
class AlertWatch {
 public:
  /// `health` reaches to the live edge. Returns true if the report is behind, and a later call will renew it.
  /// Does one frame's share of the control runs, or of the longer run that settles what is open at the scenario's end.
  bool follow(const Timeline& timeline, const Scenario& scenario, const RunHealth& health, RunIndex::Edition edition);
  const AlertReport& report() const { return report_; }
  Time until() const { return until_; }
  /// Empty unless the report waits for control runs.
  std::optional<int> control_percent() const;
  /// How far the longer run has come; empty if there is none.
  std::optional<Time> extended_to() const { return extended_to_; }
  bool extending() const { return extension_ != nullptr; }

 private:
  /// What the report was made from, for as long as it waits for control runs.
  struct Judged {
    World world;
    RunHealth health;
  };
  /// The same run, played past the scenario's end, as `netsplit alerts` does.
  struct Extension {
    Extension(Scenario of, std::vector<PlacedCommand> commands)
        : scenario(std::move(of)), trial(scenario, std::move(commands), std::nullopt) {}
    Scenario scenario;
    search::AlertTrial trial;
  };
  void play_controls();
  bool extend(const Timeline& timeline, const Scenario& scenario);

  std::optional<search::ControlRuns> controls_;
  std::optional<Judged> judged_;
  std::unique_ptr<Extension> extension_;
  std::optional<Time> extended_to_;
  std::size_t commands_ = 0;  ///< How many of the reader's commands `controls_` has.
  AlertReport report_;
  std::optional<RunIndex::Edition> edition_;
  Time until_{};
  std::chrono::steady_clock::time_point due_{};
};

/// A step on the way from an outage to its end.
struct AlertMoment {
  const char* name = "";  ///< in English
  Time at{};
};
/// Those that have come, in the usual order.
std::vector<AlertMoment> moments_of(const OutageTimeline& outage);
/// "began 1 min", or "paged +95 s", counted from the beginning.
std::string moment_words(const OutageTimeline& outage, const AlertMoment& moment);
/// The verdict, the symptom and the reason.
std::string outage_words(const OutageTimeline& outage);
std::string false_page_words(const FalsePage& page);
/// The names taken on trust, and the flaws of rules.
std::vector<std::string> rule_doubt_words(const AlertReport& report);
/// The counts of outages, false pages and rules.
std::string alert_summary(const AlertWatch& watch);
/// All of it, for screen readers.
std::vector<std::string> alert_lines(const AlertWatch& watch);

}  // namespace netsplit::dashboard
