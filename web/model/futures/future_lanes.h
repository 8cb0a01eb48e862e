#pragma once
#include <string>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/futures/futures.h"

namespace netsplit {

/// Another future, drawn as a line that branches from the timeline at the first difference.
struct FutureLane {
  std::string id;     ///< of the neighbour
  std::string words;  ///< Such as: attempts 4; without "s1 crashes"
  Time from{};
  Time to{};
  bool beside = false;  ///< it has a stage of its own
};

inline constexpr std::size_t kMostFutureLanes = 3;
/// The compared run and the most recently replaced futures, up to the given number.
std::vector<FutureLane> future_lanes(const Timeline& timeline, const Futures& futures, std::size_t most);

}  // namespace netsplit
