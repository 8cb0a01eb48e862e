#include "core/search/explore/unjudged.h"

#include <set>
#include <string_view>

namespace netsplit::search {

std::vector<UnjudgedClaim> unjudged_by_search(const Scenario& scenario) {
  using Needs = UnjudgedClaim::Needs;
  std::set<std::string_view> settled;
  for (const Monitor& monitor : scenario.spec.monitors)
    if (monitor.deadline() == kForever)
      for (const Label* claim : monitor.made()) settled.insert(claim->name);
  std::vector<UnjudgedClaim> all;
  const auto add = [&](std::string_view claim, Needs needs) {
    if (settled.insert(claim).second) all.push_back({std::string(claim), needs});
  };
  for (const Objective& objective : scenario.expected.objectives) add(objective.claim, Needs::moment);
  for (const Monitor& monitor : scenario.spec.monitors)
    for (const Label* claim : monitor.made()) add(claim->name, monitor.is_aim() ? Needs::liveness : Needs::whole_run);
  for (const std::string& claim : scenario.expected.holds) add(claim, Needs::whole_run);
  return all;
}

}  // namespace netsplit::search
