#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/measure.h"
#include "core/sim/host.h"
#include "core/sim/monitor.h"

namespace netsplit {

/// A claim that a scenario makes itself: what something comes to at a moment. A service level objective is one, and a
/// budget.
struct Objective {
  std::string claim;  ///< "Tied Within 400 ms"
  Measure measure;    ///< a field or a bill, at its moment, or how clients were served
  AmountRange range;
};

/// Judges an objective right after its moment. That nobody is served for too long is noticed as soon as it is.
/// REQUIRES: its measure has a moment.
Monitor watch_objective(Objective objective, const std::vector<HostSpec>& hosts);
/// Whether it watched an objective about clients, and no request fell into its window. Such a claim is unknown.
bool has_judged_nothing(const Monitor& monitor);
/// The claims of all such monitors.
std::vector<std::string_view> objectives_without_requests(const World& world);

}  // namespace netsplit
