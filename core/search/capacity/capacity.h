#pragma once
#include <functional>
#include <optional>
#include <vector>

#include "core/search/capacity/estimate.h"
#include "core/timeline/assessment.h"

namespace netsplit::capacity {

inline constexpr std::uint64_t kDefaultEvents = 20'000'000;
/// For how long a load is simulated, to confirm an estimate.
inline constexpr Duration kConfirmedLength = 20s;

/// The highest load that meets the objectives.
struct Limit {
  Outage outage;
  Estimate estimate;
  std::optional<LoadResult> met;     ///< The highest load that was simulated and went well, below `missed`.
  std::optional<LoadResult> missed;  ///< The lowest that did not.

  /// The simulations have found it to within a twentieth.
  bool is_confirmed() const;
  /// By simulation if it is confirmed, and else by the estimate. It may be 0 or kNoLimit.
  double load() const;
};

struct Capacity {
  double load = 0;  ///< The scenario's own.
  std::vector<Part> parts;
  std::vector<std::string> objectives;  ///< Without any, a load only has to leave health good.
  Limit limit;
  std::vector<Limit> outages;  ///< For the zone and the region whose loss leaves least.
  PriceList prices;
  MonthlyCost cost;  ///< At its own load.

  /// Whether the scenario's own load meets the objectives, without an outage.
  search::Status status() const;
};

/// Is told now and then what is being simulated, and returns false to end the search.
using Observer = std::function<bool(const Outage& outage, double load)>;
/// Only the limit without an outage. Otherwise as find_capacity.
std::optional<Limit> find_limit(const Scenario& scenario, std::uint64_t events, const Observer& observer);
/// `events`: the budget for confirming each limit. Nothing if the observer has ended it. REQUIRES: the scenario has a load.
std::optional<Capacity> find_capacity(const Scenario& scenario, std::uint64_t events, const Observer& observer);

}  // namespace netsplit::capacity
