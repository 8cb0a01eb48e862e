#pragma once
#include <string>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/futures/futures.h"

namespace netsplit {

/// A future beside the run on the screen, as a line that leaves the time line where the two part.
struct FutureLane {
  std::string id;     ///< of the neighbour
  std::string words;  ///< "attempts 4", "without: Crash s1"
  Time from{};
  Time to{};
  bool beside = false;  ///< it has a stage of its own
};

inline constexpr std::size_t kMostFutureLanes = 3;
/// The one that lies beside this run and the latest of those that were cut off, at most so many.
std::vector<FutureLane> future_lanes(const Timeline& timeline, const Futures& futures, std::size_t most);

}  // namespace netsplit
