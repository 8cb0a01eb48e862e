#pragma once
#include <optional>

#include "web/model/dashboard/panel_reading.h"
#include "web/views/plots/chart.h"

namespace netsplit::dashboard {

/// What one panel is drawn from.
struct PanelLook {
  const PanelContext& context;
  const Panel& panel;
  const PanelReading& reading;
  const TimeWindow& window;
  std::optional<Time> hovered;       ///< in any panel: all of them then tell their values of that moment
  std::optional<std::size_t> alone;  ///< the one curve of a time series that is drawn

  /// The value that the tip shows.
  double value(std::span<const double> values) const;
};

/// The time axis of a time series or a heat map that is drawn in `body`.
TimeTrack track_in(const TimeWindow& window, Rect body);
/// A time series or a heat map, in the current window. Returns the curve whose entry in the legend is under the pointer.
std::optional<std::size_t> draw_over_time(const PanelLook& look, Rect body);
/// A stat or a gauge for each curve.
void paint_figures(diagram::Canvas& canvas, const Panel& panel, const PanelReading& reading);
void paint_table(diagram::Canvas& canvas, const Panel& panel, const PanelReading& reading);

}  // namespace netsplit::dashboard
