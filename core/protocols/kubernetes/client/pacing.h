#pragma once
#include <algorithm>
#include <cstdint>

#include "core/sim/outbox.h"

// Moments here are on the clock that never jumps.
namespace netsplit::kubernetes {

/// One timer for many deadlines. When it has rung, its owner sets it again for the earliest that is left.
struct Alarm {
  Time armed = kForever;

  void set(Time at, Timer timer, Outbox& out) {
    if (at >= armed) return;
    armed = at;
    out.arm(timer, std::max(Duration::zero(), at - out.elapsed()));
  }
  void rang() { armed = kForever; }
  bool operator==(const Alarm&) const = default;
};

/// A client's limit of requests: so many a second, and a burst (client-go's token bucket).
struct RateLimit {
  Time full{};  ///< when the bucket is full again

  /// When the next one may go. REQUIRES: qps > 0, burst > 0.
  Time next(std::int64_t qps, std::int64_t burst) const { return full - Duration{1s} / qps * (burst - 1); }
  void take(Time now, std::int64_t qps) { full = std::max(full, now) + Duration{1s} / qps; }
  bool operator==(const RateLimit&) const = default;
};

/// `first`, doubled so many times, but at most `cap`.
constexpr Duration doubled(Duration first, std::int64_t times, Duration cap) {
  for (; times > 0 && first < cap; --times) first *= 2;
  return std::min(first, cap);
}

/// A number that no other process has, as good as surely. Ids count up from it.
inline std::uint64_t fresh_life(Outbox& out) { return (1 + out.pick(std::uint64_t{1} << 30)) << 32; }

}  // namespace netsplit::kubernetes
