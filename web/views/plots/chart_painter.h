#pragma once
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "web/base/time_axis.h"
#include "web/model/run/run_index.h"
#include "web/views/diagram/chart/plot.h"
#include "web/views/plots/chart_data.h"

namespace netsplit {

inline constexpr float kChartGutter = 64;  ///< left of a plot, for its values

/// What one chart is drawn with.
struct ChartLook {
  const ChartData& data;
  diagram::chart::TimeScale scale;
  const ChartData* ghost = nullptr;  ///< The same chart of another run, which is dashed.
  /// What the ghost is: "attempts 4". It follows the title. Without a title, the legend has it, with the ghost's values.
  std::string_view ghost_words = {};
  std::optional<Time> now = {};
  std::optional<Time> pointed = {};  ///< The legend has the values of this moment, or else those of `now`.
  bool veils_future = false;
  std::span<const RunIndex::Mark> faults = {};
  NodeId selected = kNobody;  ///< Its line stands out from those of other nodes.
  float corner = 0;           ///< The width that stays free at the end of the first row.
  bool names_first = false;   ///< A legend that is short of room drops its values before it drops names.
  /// The label of a tick, given the step. Empty if a ruler has the times.
  std::function<std::string(Time, Duration)> tick_words = tick_label;
};

/// Where things were drawn.
struct ChartLayout {
  struct Entry {
    std::size_t line = 0;
    Box box;
  };
  diagram::chart::Plot plot;
  std::vector<Entry> legend;
};

/// Fills the canvas's room: a title and a legend, and below them the axes with the lines or the lanes.
ChartLayout paint_chart(diagram::Canvas& canvas, const ChartLook& look);

}  // namespace netsplit
