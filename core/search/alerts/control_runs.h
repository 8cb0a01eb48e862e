#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/search/alerts/alert_report.h"

namespace netsplit::search {

/// The same run with faults left out: all of them, and each one alone. They show whether an outage and an alert have one cause.
class ControlRuns {
 public:
  /// It must not outlive the scenario. `commands`: those given by hand, which count as faults.
  ControlRuns(const Scenario& scenario, std::span<const PlacedCommand> commands);

  /// Whether the alert that paged for this outage also fires in a control run that does not have the outage.
  /// `until`: how far the real run has come.
  bool fires_without(const OutageTimeline& outage, Time until);

 private:
  struct Span {
    Time from{};
    Time to{};
    std::string alert = {};  ///< Its labels; empty for an outage.
  };
  using Control = std::vector<Span>;
  Control play(std::vector<ScriptedCommand> script) const;

  const Scenario& scenario_;
  std::vector<ScriptedCommand> faults_;
  std::vector<Control> controls_;
  Time reached_ = -kForever;
};

}  // namespace netsplit::search
