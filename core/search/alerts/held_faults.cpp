#include "core/search/alerts/held_faults.h"

#include <algorithm>

#include "core/protocols/parts/monitoring/alerting.h"

namespace netsplit::search {

drill::Script with_held_faults(drill::Script script) {
  for (DrillFault& fault : script.faults) {
    for (FaultStep& step : fault.steps)
      if (step.lasts > Duration{}) step.hold();
    if (!fault.name_if_held.empty()) fault.name = fault.name_if_held;
    fault.changes.push_back(Edit::set("/until", script.settled + fault.watched));
  }
  return script;
}

Expected<Scenario> load_with_fault(const drill::Script& script, const DrillFault& fault, const LoadOptions& options) {
  auto loaded = drill::load_with(script, fault, options);
  // The plan has dealt with the other caveats.
  if (auto* scenario = std::get_if<Scenario>(&loaded))
    std::erase_if(scenario->caveats, [](const InputCaveat& doubt) {
      return std::count(doubt.claims.begin(), doubt.claims.end(), alerting::kPaged.name) == 0;
    });
  return loaded;
}

bool is_needless_fault(const drill::Script& script, const DrillFault& fault, const Scenario& scenario) {
  if (!fault.is_needless) return false;
  World world(scenario.spec);
  world.run_until(script.settled - Duration{1}, scenario.max_events);
  return fault.is_needless(world, fault);
}

void leave_out_harmless(const DrillFault& fault, AlertResult& result) {
  if (!fault.steps.empty())
    std::erase_if(result.report.unjudged, [](const UnjudgedRule& rule) { return rule.is_waiting; });
  result.brief_outages = std::erase_if(result.report.outages, [](const OutageTimeline& outage) {
    return outage.verdict != OutageTimeline::Verdict::paged && outage.felt_until < outage.began + 1min;
  });
}

}  // namespace netsplit::search
