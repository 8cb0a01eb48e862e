#pragma once
#include <cstdint>

#include "core/protocols/kubernetes/client/cache.h"

namespace netsplit::kubernetes {

/// Counts of the pods in a store, updated change by change, because lessons and plots read them a thousand times in a run.
struct PodCounts {
  std::int64_t pods = 0;
  std::int64_t ready = 0;    ///< Not counting terminating pods.
  std::int64_t pending = 0;  ///< Not counting terminating pods.
  std::int64_t unscheduled = 0;
  std::int64_t terminating = 0;
  std::int64_t failed = 0;
  std::int64_t restarts = 0;  ///< Summed over the pods that exist.

  static PodCounts of(const Cache& store);
  /// `times` is 1 for an added object, -1 for a removed one. Objects other than pods are ignored.
  void count(const Ref& object, std::int64_t times);
  /// Also describes the first 50 workloads of each kind, by the status that their controllers last wrote.
  void describe(const Cache& store, Describer& d) const;
  bool operator==(const PodCounts&) const = default;
};

}  // namespace netsplit::kubernetes
