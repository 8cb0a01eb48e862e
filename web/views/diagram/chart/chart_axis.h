#pragma once
#include <string>
#include <string_view>

#include "core/scenario/measures/measure.h"
#include "web/views/diagram/primitive.h"

// What charts, histograms and spans have in common.
namespace netsplit::diagram::chart {

/// The height of a title, and of the labels under an axis.
inline constexpr float kLine = 16;

/// Time from left to right.
struct TimeScale {
  float left = 0;
  float right = 1;
  Time from{};
  Time to{1};

  /// Never outside the scale.
  float x(Time at) const;
  Time at(float x) const;
};

/// From 0 to at least `longest`. A histogram and spans of the same width get the same scale, so one can stand above the other.
TimeScale latency_scale(const Canvas& canvas, Duration longest);

/// Draws the title, if there is one, and returns the room under it.
Box paint_title(Canvas& canvas, std::string_view title, float taken = 0);
/// A notch below `at`, and under it the label if it finds room.
void paint_tick(Canvas& canvas, Point at, std::string_view words);
/// A line at `y`, and under it the labels that find room. They count from `zero`.
void paint_ticks(Canvas& canvas, const TimeScale& scale, float y, Time zero = {});
void paint_nothing(Canvas& canvas, const Box& room, const char* sentence);
/// "12", "2.5", "1.2 s", "40 %".
std::string amount_words(double amount, Amount::Unit unit);

}  // namespace netsplit::diagram::chart
