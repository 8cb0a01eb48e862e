#pragma once
#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "core/base/time.h"
#include "core/promql/histogram.h"

namespace netsplit::prometheus {

/// Durations, counted both in classic buckets and in exponential ones.
struct LatencyHistogram {
  /// With more exponential buckets than this, neighbours are merged, as in OpenTelemetry's exponential histograms.
  static constexpr std::size_t kMostBuckets = 256;

  std::uint64_t count = 0;
  std::uint64_t sum_us = 0;
  std::vector<std::uint64_t> classic;  ///< By bound, not cumulative. What is above the last bound is only in `count`.
  int schema = promql::Histogram::kMaxSchema;
  std::uint64_t zeros = 0;
  std::map<int, std::uint64_t> exponential;

  /// `bounds` ascend, and are the same in each call.
  void add(Duration took, std::span<const Duration> bounds);
  double sum_seconds() const { return static_cast<double>(sum_us) / 1e6; }
  /// In seconds, with this schema or a coarser one.
  promql::Histogram native(int finest_schema) const;
  bool operator==(const LatencyHistogram&) const = default;
};

constexpr double seconds_of(Duration d) { return static_cast<double>(d.count()) / 1e9; }

}  // namespace netsplit::prometheus
