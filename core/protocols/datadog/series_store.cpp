#include "core/protocols/datadog/series_store.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/promql/portable_math.h"

namespace netsplit::datadog {
namespace {

/// Each bin goes to the bucket that holds its value. The finest schema adds at most 0.28 % to the sketch's error.
promql::Histogram native_histogram(const DDSketch& sketch) {
  promql::Histogram histogram;
  histogram.schema = promql::Histogram::kMaxSchema;
  histogram.count = static_cast<double>(sketch.count());
  histogram.sum = sketch.sum();
  histogram.zero_count = static_cast<double>(sketch.zeros());
  for (const auto& [index, count] : sketch.bins()) {
    const double bucket = std::ceil(netsplit_log2(sketch.value_of(index)) * (1 << promql::Histogram::kMaxSchema));
    histogram.positive.push_back({static_cast<int>(bucket), static_cast<double>(count)});
  }
  return histogram;
}

}  // namespace

std::string promql_name(Metric metric) {
  std::string name(kMetricNames[metric]);
  std::replace(name.begin(), name.end(), '.', '_');
  return is_distribution(metric) ? name : name + "_total";
}

TrueSamples::value_type promql_sample(const Context& context, const Aggregate& total) {
  const std::string name = promql_name(context.metric);
  std::vector<promql::LabelPair> pairs{{promql::kNameLabel, name}};
  for (const auto& [key, value] : context.tags) pairs.push_back({key, value});
  promql::Labels labels(std::move(pairs));
  if (is_distribution(context.metric)) return {std::move(labels), native_histogram(total.sketch)};
  return {std::move(labels), static_cast<double>(total.count) / kCountUnit};
}

bool SeriesStore::is_new(const FlushedPoint& point) const {
  const auto known = series.find(point.context);
  return known == series.end() || known->second.points.back().bucket < point.bucket;
}

const StoredSeries& SeriesStore::append(const FlushedPoint& point) {
  StoredSeries& stored = series[point.context];
  const auto write_total = [&](Time at) {
    auto [labels, value] = promql_sample(point.context, stored.total);
    totals.append(labels, at / 1ms, std::move(value));
  };
  // After a gap, `rate` needs the total at the bucket's start too.
  if (stored.points.empty() || stored.points.back().bucket + kBucketWidth < point.bucket) write_total(point.bucket);
  stored.points.push_back({point.bucket, point.value});
  stored.total.merge(point.value);
  write_total(point.bucket + kBucketWidth);
  return stored;
}

}  // namespace netsplit::datadog
