#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/promql/engine.h"
#include "core/promql/grid.h"

// The inside of the engine. Errors are thrown by fail().
namespace netsplit::promql {

/// The state of one query.
class Evaluator {
 public:
  /// The two times are those of `@ start()` and `@ end()`.
  Evaluator(const Storage& data, const QueryOptions& chosen, Millis query_start, Millis query_end)
      : storage(data), options(chosen), annotations(chosen.annotate), start_(query_start), end_(query_end) {}

  /// REQUIRES: a scalar or an instant vector. No row of the result is empty, and no two have the same labels.
  Grid evaluate(const Expr& expr, Steps steps);

  /// The times to which a selector or a subquery refers at these steps, after `@` and `offset`.
  Steps reference_times(const Expr& expr, Steps steps) const;

  void spend(const Expr& expr, std::int64_t samples) {
    spent_ += samples;
    if (spent_ > options.max_samples) fail_budget(expr);
  }
  std::int64_t spent() const { return spent_; }
  /// Grid::add_row, paid from the budget.
  std::size_t add_row(const Expr& expr, Grid& grid, RowHead head);

  /// Restores what evaluate() promises after labels have changed: removes empty rows, drops names unless that is delayed, and
  /// merges rows with equal labels. Fails if they have values at the same step, or at all unless `may_merge`.
  void normalize(const Expr& expr, Grid& grid, bool may_merge = true) const;

  const Storage& storage;
  const QueryOptions& options;
  Annotations annotations;

 private:
  [[noreturn]] void fail_budget(const Expr& expr) const;
  Grid repeat_constant(const Expr& expr, Steps steps);

  Millis start_;
  Millis end_;
  std::int64_t spent_ = 0;
};

/// A scalar at each step. A literal costs no allocation.
class ScalarSteps {
 public:
  ScalarSteps() = default;
  ScalarSteps(Evaluator& evaluator, const Expr& expr, Steps steps) : literal_(expr.number) {
    if (expr.kind != Expr::Kind::number) grid_ = evaluator.evaluate(expr, steps);
  }
  double operator[](std::size_t step) const { return grid_.rows() == 0 ? literal_ : grid_.at(0, step).number; }

 private:
  double literal_ = 0;
  Grid grid_;
};

/// Hands out the series of a range vector one by one, with the points that the windows of all steps cover.
class RangeReader {
 public:
  RangeReader(Evaluator& evaluator, const Expr& expr, Steps steps);
  /// Where the window of each step ends.
  Steps window_ends() const { return ends_; }
  /// The length of each window.
  Millis range() const { return range_; }
  /// At most.
  std::size_t series_count() const { return ids_.size() + inner_.rows(); }
  /// Moves to the next series that has points; false if there is none.
  bool next();

  const RowHead& head() const { return head_; }
  std::span<const Point> points() const { return points_; }  ///< Without staleness markers.
  bool floats_only() const { return floats_only_; }

 private:
  void read_series(SeriesId id);
  void read_row(std::size_t row);

  const Storage& storage_;
  const Expr& expr_;
  Millis range_;
  Steps ends_;
  std::vector<SeriesId> ids_;  ///< Of a selector.
  Steps inner_steps_;          ///< Of a subquery.
  Grid inner_;                 ///< Of a subquery.
  std::size_t next_ = 0;

  RowHead head_;
  std::span<const Point> points_;  ///< In the storage, or in `copies_`.
  std::vector<Point> copies_;
  bool floats_only_ = true;
};

/// The index of the first point later than `time`. REQUIRES: none before `from` is. Fast if the answer is near `from`.
std::size_t first_after(std::span<const Point> points, std::size_t from, Millis time);

/// What a value costs of the budget beyond its cell: a histogram's buckets.
inline std::int64_t extra_cost(const SampleValue& value) {
  if (!value.is_histogram()) return 0;
  return static_cast<std::int64_t>(value.histogram->positive.size() + value.histogram->negative.size());
}

/// Room for rows is reserved before the budget has paid for them, so only up to a limit.
inline std::size_t rows_to_reserve(std::size_t rows, Steps steps) {
  constexpr std::size_t kMaxCells = 1 << 21;
  return std::min(rows, kMaxCells / steps.count);
}

/// If `times`, each value is the time of its sample in seconds.
Grid evaluate_selector(Evaluator& evaluator, const Expr& expr, Steps steps, bool times = false);
Grid evaluate_call(Evaluator& evaluator, const Expr& expr, Steps steps);
Grid evaluate_aggregate(Evaluator& evaluator, const Expr& expr, Steps steps);
Grid evaluate_binary(Evaluator& evaluator, const Expr& expr, Steps steps);
Grid evaluate_set_operator(Evaluator& evaluator, const Expr& expr, Steps steps);

/// The labels by which an aggregation groups a series, or an operator matches it.
inline Labels group_of(const Expr& expr, const Labels& labels) {
  return expr.keeps_listed ? labels.only(expr.grouping) : labels.without(expr.grouping);
}

}  // namespace netsplit::promql
