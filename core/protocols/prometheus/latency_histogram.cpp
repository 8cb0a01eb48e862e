#include "core/protocols/prometheus/latency_histogram.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/promql/portable_math.h"

namespace netsplit::prometheus {

void LatencyHistogram::add(Duration took, std::span<const Duration> bounds) {
  ++count;
  sum_us += static_cast<std::uint64_t>((took + 500ns) / 1us);
  classic.resize(bounds.size());
  if (const auto bound = std::lower_bound(bounds.begin(), bounds.end(), took); bound != bounds.end())
    ++classic[static_cast<std::size_t>(bound - bounds.begin())];
  if (took <= Duration::zero()) {
    ++zeros;
    return;
  }
  ++exponential[static_cast<int>(std::ceil(std::ldexp(netsplit_log2(seconds_of(took)), schema)))];
  while (exponential.size() > kMostBuckets) {
    for (const auto& [index, observations] : std::exchange(exponential, {}))
      exponential[(index + 1) >> 1] += observations;
    --schema;
  }
}

promql::Histogram LatencyHistogram::native(int finest_schema) const {
  promql::Histogram histogram;
  histogram.schema = schema;
  histogram.count = static_cast<double>(count);
  histogram.sum = sum_seconds();
  histogram.zero_count = static_cast<double>(zeros);
  for (const auto& [index, observations] : exponential)
    histogram.positive.push_back({index, static_cast<double>(observations)});
  if (finest_schema < schema) promql::reduce_schema(histogram, finest_schema);
  return histogram;
}

}  // namespace netsplit::prometheus
