#pragma once
#include <cstdint>
#include <optional>

#include "core/checkers/consistency/staleness.h"

namespace netsplit::checkers {

/// A claim of "at most so many versions behind", or "at most so old". Without a number there is no limit.
struct StalenessLimit {
  std::optional<std::uint64_t> versions;
  std::optional<Duration> age;
};
/// Broken if a read was surely beyond the limit; holds if no read was; unknown if that isn't known of all.
Explained check_staleness(const History& history, const Staleness& staleness, StalenessLimit limit);

/// Whether all that was read of an object from this moment on was the same: what eventual consistency promises once the
/// writes have ended (Terry and others 1995; Vogels, "Eventually consistent", 2009) and a quiet time, long enough for
/// what was said to arrive, has passed. Where a call that changes the object was still under way, or never answered, two
/// different reads prove nothing: unknown. For all models.
Explained check_convergence(const History& history, Moment from);

}  // namespace netsplit::checkers
