#pragma once
#include <optional>
#include <span>

#include "web/views/diagram/chart/chart_axis.h"

// Values over time. Every curve of a diagram or a view is drawn here.
namespace netsplit::diagram::chart {

struct Sample {
  Time at{};
  std::optional<double> value;  ///< Nothing makes a gap.
};

/// Where values stand: `low` at `bottom`, and `high` at `top`.
struct Plot {
  TimeScale scale;
  float top = 0;
  float bottom = 1;
  double low = 0;
  double high = 1;

  /// Never outside the plot.
  float y(double value) const;
  Box box() const { return {{scale.left, top}, {scale.right, bottom}}; }
};

/// The smallest of ..., 0.5, 1, 2, 5, 10, ... that is at least `least`.
double round_step(double least);

/// Joins the samples, and keeps later labels off the line. `fill` is the colour of the area between the line and 0.
void paint_curve(Canvas& canvas, const Plot& plot, std::span<const Sample> samples, const Stroke& stroke,
                 ImU32 fill = 0);

}  // namespace netsplit::diagram::chart
