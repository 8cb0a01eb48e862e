#pragma once
#include <vector>

#include "web/model/diagram/chart_history.h"
#include "web/views/diagram/chart/plot.h"

// A series as geometry, up to one moment.
namespace netsplit::diagram::chart {

struct Stretch {
  Time begin{};
  Time end{};
};

bool is_rate(const ChartSeries& spec);
/// Whether it needs a scale, unlike bands and marks.
bool is_plotted(const ChartSeries& spec);
Amount::Unit unit_of(const ChartHistory::Series& series);
/// When its condition has held. The first may begin before the scale does.
std::vector<Stretch> stretches_of(const ChartHistory::Series& series, Time from, Time now);
/// The corners of its line, at most a few for each pixel. A rate is averaged over `window`.
std::vector<Sample> samples_of(const ChartHistory::Series& series, const TimeScale& scale, Time now, Duration window);

}  // namespace netsplit::diagram::chart
