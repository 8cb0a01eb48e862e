#pragma once
#include <algorithm>
#include <string_view>

#include "core/base/time.h"

// When health calls requests slow.
namespace netsplit {

inline constexpr int kTimesUsualForSlow = 10;
inline constexpr Duration kLeastSlow = ms(500);
inline constexpr int kTimesUsualForVerySlow = 4;
inline constexpr Duration kLeastVerySlow = ms(3000);

/// From this latency on, requests that should take `usual` are slow.
inline Duration slow_from(Duration usual) {
  return std::min(std::max(kTimesUsualForSlow * usual, kLeastSlow),
                  std::max(kTimesUsualForVerySlow * usual, kLeastVerySlow));
}

/// The kind of a HealthCondition at a client whose requests are slow against what their steps need. It is reported only while nothing
/// else is an alarm, and its symptom does not name the client.
inline constexpr std::string_view kSlowerThanNeededKind = "slower than needed";

}  // namespace netsplit
