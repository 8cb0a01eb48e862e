#pragma once
#include <map>
#include <string>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/datadog/messages.h"
#include "core/protocols/parts/monitoring/monitoring.h"

namespace netsplit::datadog {

struct StoredPoint {
  Time bucket{};
  Aggregate value;
  bool operator==(const StoredPoint&) const = default;
};

struct StoredSeries {
  AppendLog<StoredPoint> points;  ///< Ascending by bucket.
  Aggregate total;
  bool operator==(const StoredSeries&) const = default;
};

/// What the backend has, in two forms: a point for each bucket, which monitors read, and running totals for PromQL.
struct SeriesStore {
  std::map<Context, StoredSeries> series;
  promql::Storage totals;
  bool has_late_points = false;  ///< `totals` lacks them until `rebuild_totals`.

  /// Whether its series lacks the point's bucket. A payload that is sent again has no such point.
  bool is_new(const FlushedPoint& point) const;
  /// Returns its series. The point may be older than others.
  const StoredSeries& append(const FlushedPoint& point);
  void rebuild_totals();
  bool operator==(const SeriesStore&) const = default;
};

/// The name in PromQL: dots become `_`, and a count is a counter with `_total`.
std::string promql_name(Metric metric);
/// A running total as a sample: a float, or a native histogram for a distribution.
TrueSamples::value_type promql_sample(const Context& context, const Aggregate& total);

}  // namespace netsplit::datadog
