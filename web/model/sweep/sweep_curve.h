#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "web/model/sweep/sweeper.h"

namespace netsplit {

/// How one figure is distributed over the runs of one variant: an empirical distribution function of which every step is a
/// run.
struct SweepCurve {
  struct Run {
    std::int64_t value = 0;
    std::uint64_t trial = 0;
  };
  std::size_t variant = 0;
  std::vector<Run> runs;   ///< ascending by value; runs without a value come last
  std::size_t finite = 0;  ///< how many have a value
  /// The runs that bound the median's 95 % confidence interval; nothing when there are too few.
  std::optional<std::pair<std::size_t, std::size_t>> median;
  /// How the figure differs from that of the first variant on common seeds; nothing for the first, or where none differs.
  std::optional<search::FigureComparison> against_first;

  /// The share of all runs whose value is at most this, 0 to 1.
  double share_at(double value) const;
  /// The run at this quantile, in parts per million. REQUIRES: there is a run.
  const Run& quantile(std::uint64_t ppm) const;
};

/// One curve for each variant that has a run with this figure, in order.
std::vector<SweepCurve> curves_of(const Sweeper& sweeper, std::size_t figure);

/// "274 ms", "1 204", "never".
std::string figure_text(const search::FigureSpec& figure, std::int64_t value);
/// "274 ms (267 ms to 281 ms)", the median of a curve with its interval where there is one.
std::string median_words(const search::FigureSpec& figure, const SweepCurve& curve);
/// "Against the first, seed by seed: median +3 ms (0 ns to +3 ms); less in 1, equal in 1, more in 8 of 10 seeds; sign test
/// p = 0.039".
std::string comparison_words(const search::FigureSpec& figure, const search::FigureComparison& c);

/// The range of the values of several distributions. It is never empty.
struct FigureAxis {
  std::int64_t low = 0;
  std::int64_t high = 1;
};
FigureAxis axis_of(const std::vector<SweepCurve>& all);

}  // namespace netsplit
