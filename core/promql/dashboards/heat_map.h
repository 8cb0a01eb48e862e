#pragma once
#include <cstddef>
#include <map>
#include <vector>

#include "core/promql/dashboards/panel_data.h"

namespace netsplit::promql::dashboards {

/// Adds up classic and native histograms, bucket by bucket.
class HeatMap {
 public:
  HeatMap(Millis first, Millis step, std::size_t steps) : first_(first), step_(step), steps_(steps) {}
  /// False if the series has neither the label `le` nor native histograms. REQUIRES: its points lie on the steps.
  bool add(const Series& series);
  /// From the lowest bucket up; at most kMaxCurves.
  std::vector<PanelData::Curve> rows() const;

 private:
  using Rows = std::map<double, std::vector<double>>;  ///< By upper bound. NaN is a gap.
  std::vector<double>& row(Rows& rows, double bound) const;
  void add_native(const Histogram& histogram, std::size_t column);

  Millis first_;
  Millis step_;
  std::size_t steps_;
  std::map<Labels, Rows> cumulative_;  ///< Classic histograms, by their labels without `le`: their bounds may differ.
  Rows native_;
  std::vector<bool> observed_ = std::vector<bool>(steps_);  ///< Whether a native histogram has a sample there.
};

}  // namespace netsplit::promql::dashboards
