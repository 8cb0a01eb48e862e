#pragma once
#include <cstdint>

#include "core/protocols/kubernetes/client/cache.h"

namespace netsplit::kubernetes {

/// The pods of a store in numbers, kept up change by change: lessons and plots read them a thousand times in a run.
struct PodCounts {
  std::int64_t pods = 0;
  std::int64_t ready = 0;    ///< and not terminating
  std::int64_t pending = 0;  ///< the same
  std::int64_t unscheduled = 0;
  std::int64_t terminating = 0;
  std::int64_t failed = 0;
  std::int64_t restarts = 0;  ///< of the pods that exist

  static PodCounts of(const Cache& store);
  /// `times`: 1 for an object that has come, -1 for one that has gone. Only pods count.
  void count(const Ref& object, std::int64_t times);
  /// With the first 50 workloads of each kind, as their controllers have last reported them.
  void describe(const Cache& store, Describer& d) const;
  bool operator==(const PodCounts&) const = default;
};

}  // namespace netsplit::kubernetes
