#pragma once
#include <optional>
#include <span>
#include <vector>

#include "core/scenario/teaching/diagram_chart_spec.h"
#include "web/model/diagram/replay.h"
#include "web/model/diagram/track.h"

namespace netsplit::diagram {

/// A sum that grows during a run. After many additions it is kept in ever coarser steps, so it needs no forgetting.
class RunningTotal {
 public:
  struct Sum {
    Time at{};
    double total = 0;
  };

  /// REQUIRES: `at` is not before that of the last call.
  void add(Time at, double amount);
  /// Oldest first.
  std::span<const Sum> until(Time now) const;
  double at(Time now) const;
  /// The growth a second in the window that ends at `end`, as it is known at `now`.
  double rate(Time end, Duration window, Time now) const;

 private:
  std::vector<Sum> sums_;
};

/// What the series of a chart have done.
class ChartHistory {
 public:
  struct Series {
    ChartSeries spec;
    RunningTotal total = {};                  ///< Of records, or of the growth of a value.
    Track<std::optional<double>> value = {};  ///< Of a condition: 1 while it holds, and else nothing.
    Amount::Unit unit = Amount::Unit::number;
    double rate_seconds = 1;  ///< Its rate is what is counted in so many seconds.
  };

  explicit ChartHistory(const ChartSpec& spec);
  void observe(const Step& step);
  const std::vector<Series>& series() const { return series_; }

 private:
  bool is_time_to_sample(const Step& step);

  std::vector<Series> series_;
  bool counts_once_ = false;
  Time next_sample_{};
};

}  // namespace netsplit::diagram
