#include "core/promql/dashboards/heat_map.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/promql/format.h"

namespace netsplit::promql::dashboards {
namespace {

void add_count(double& cell, double count) {
  if (!std::isnan(count)) cell = std::isnan(cell) ? count : cell + count;
}

/// The bounds of native buckets have more digits than an axis has room for.
std::string bound_name(double bound) {
  const std::string exact = format_fixed(bound);
  return exact.size() <= 10 ? exact : fmt::format("{:.4g}", bound);
}

}  // namespace

std::vector<double>& HeatMap::row(Rows& rows, double bound) const {
  return rows.try_emplace(bound, steps_, std::numeric_limits<double>::quiet_NaN()).first->second;
}

void HeatMap::add_native(const Histogram& histogram, std::size_t column) {
  observed_[column] = true;
  for (const BucketRange& bucket : bucket_ranges(histogram))
    add_count(row(native_, bucket.upper)[column], bucket.count);
  // Empty buckets between the others get rows too, so that the axis keeps its scale.
  if (histogram.positive.empty()) return;
  const int lowest = histogram.positive.front().index;
  const int highest = histogram.positive.back().index;
  if (static_cast<double>(highest) - lowest > 1000) return;
  for (int index = lowest; index < highest; ++index) row(native_, upper_bound_of(histogram, index));
}

bool HeatMap::add(const Series& series) {
  const std::optional<double> bound = parse_float(series.labels.get("le"));
  std::vector<double>* classic = nullptr;
  if (bound && !std::isnan(*bound)) classic = &row(cumulative_[series.labels.with("le", "")], *bound);
  for (const Point& point : series.points) {
    const auto column = static_cast<std::size_t>((point.time - first_) / step_);
    if (point.value.is_histogram())
      add_native(*point.value.histogram, column);
    else if (classic)
      add_count((*classic)[column], point.value.number);
    else
      return false;
  }
  return true;
}

std::vector<PanelData::Curve> HeatMap::rows() const {
  Rows own = native_;
  for (auto& [bound, counts] : own)
    for (std::size_t i = 0; i < steps_; ++i)
      if (observed_[i]) add_count(counts[i], 0);
  for (const auto& [labels, buckets] : cumulative_) {
    std::vector<double> below(steps_);
    for (const auto& [bound, counts] : buckets) {
      std::vector<double>& cells = row(own, bound);
      for (std::size_t i = 0; i < steps_; ++i) {
        if (std::isnan(counts[i])) continue;
        add_count(cells[i], std::max(counts[i] - below[i], 0.0));
        below[i] = std::max(below[i], counts[i]);
      }
    }
  }
  const std::size_t joined = (own.size() + kMaxCurves - 1) / kMaxCurves;
  std::vector<PanelData::Curve> curves;
  std::size_t seen = 0;
  for (const auto& [bound, counts] : own) {
    if (seen++ % joined == 0)
      curves.push_back({{}, counts});
    else
      for (std::size_t i = 0; i < steps_; ++i) add_count(curves.back().values[i], counts[i]);
    curves.back().name = bound_name(bound);
  }
  return curves;
}

}  // namespace netsplit::promql::dashboards
