#include "core/promql/engine.h"

#include <fmt/format.h>

#include <algorithm>
#include <cassert>

#include "core/base/sort_stably.h"
#include "core/promql/durations.h"
#include "core/promql/evaluator.h"
#include "core/promql/format.h"

namespace netsplit::promql {
namespace {

[[noreturn]] void fail_same_labels(const Expr& expr) {
  fail(expr.place, "vector cannot contain metrics with the same labelset");
}

void drop_names(Grid& grid) {
  for (std::size_t row = 0; row < grid.rows(); ++row) {
    RowHead& head = grid.head(row);
    if (std::exchange(head.drops_name, false)) head.labels = head.labels.without_name();
  }
}

void merge_equal_rows(const Expr& expr, Grid& grid, bool may_merge) {
  if (grid.rows() < 2) return;
  LabelsIndex seen;
  std::size_t distinct = 0;
  while (distinct < grid.rows() && seen.add(grid.labels(distinct)) == distinct) ++distinct;
  if (distinct == grid.rows()) return;
  if (!may_merge) fail_same_labels(expr);
  Grid merged(grid.steps());
  for (std::size_t row = 0; row < grid.rows(); ++row) {
    const std::size_t to = seen.add(grid.labels(row));
    if (to == merged.rows()) merged.add_row(grid.head(row));
    for (std::size_t step = 0; step < grid.steps(); ++step) {
      if (!grid.at(row, step).present()) continue;
      if (merged.at(to, step).present()) fail_same_labels(expr);
      merged.at(to, step) = std::move(grid.at(row, step));
    }
  }
  grid = std::move(merged);
}

Grid evaluate_negation(Evaluator& evaluator, const Expr& expr, Steps steps) {
  Grid grid = evaluator.evaluate(expr.args[0], steps);
  for (std::size_t row = 0; row < grid.rows(); ++row) {
    evaluator.spend(expr, static_cast<std::int64_t>(steps.count));
    grid.head(row).drops_name = true;
    for (SampleValue& value : grid.cells(row)) {
      if (value.is_histogram())
        multiply(value.histogram.write(), -1);
      else if (value.present())
        value.number = -value.number;
    }
  }
  evaluator.normalize(expr, grid);
  return grid;
}

std::vector<Series> series_of_grid(Evaluator& evaluator, const Expr& root, Steps steps) {
  Grid grid = evaluator.evaluate(root, steps);
  if (evaluator.options.delayed_name_removal) {
    drop_names(grid);
    merge_equal_rows(root, grid, true);
  }
  std::vector<Series> all(grid.rows());
  for (std::size_t row = 0; row < grid.rows(); ++row) {
    const std::span<SampleValue> cells = grid.cells(row);
    all[row].labels = std::move(grid.head(row).labels);
    all[row].points.reserve(
        std::count_if(cells.begin(), cells.end(), [](const SampleValue& v) { return v.present(); }));
    for (std::size_t step = 0; step < steps.count; ++step)
      if (cells[step].present()) all[row].points.push_back({steps.time(step), std::move(cells[step])});
  }
  return all;
}

std::vector<Series> series_of_range(Evaluator& evaluator, const Expr& root, Steps steps) {
  std::vector<Series> all;
  LabelsIndex seen;
  for (RangeReader reader(evaluator, root, steps); reader.next();) {
    evaluator.spend(root, static_cast<std::int64_t>(reader.points().size()));
    const Labels labels = reader.head().drops_name ? reader.head().labels.without_name() : reader.head().labels;
    const std::size_t number = seen.add(labels);
    if (number == all.size()) all.push_back({labels});
    std::vector<Point>& points = all[number].points;
    const bool merges = !points.empty();
    points.insert(points.end(), reader.points().begin(), reader.points().end());
    if (!merges) continue;
    sort_stably(points, [](const Point& a, const Point& b) { return a.time < b.time; });
    for (std::size_t i = 1; i < points.size(); ++i)
      if (points[i].time == points[i - 1].time) fail_same_labels(root);
  }
  return all;
}

/// `step` is 0 for an instant query.
QueryResult run_tree(const Storage& storage, const Expr& root, Millis start, Millis end, Millis step,
                     const QueryOptions& options) {
  const Steps steps = step == 0 ? Steps{start} : Steps{start, step, static_cast<std::size_t>((end - start) / step + 1)};
  Evaluator evaluator(storage, options, start, end);
  QueryResult result{.type = step == 0 ? root.type : ValueType::matrix};
  if (root.type == ValueType::string)
    result.text = root.text;
  else
    result.series = (root.type == ValueType::matrix ? series_of_range : series_of_grid)(evaluator, root, steps);
  if (result.type == ValueType::matrix)
    sort_stably(result.series, [](const Series& a, const Series& b) { return a.labels < b.labels; });
  result.annotations = evaluator.annotations.take();
  result.samples = evaluator.spent();
  return result;
}

OrError<QueryResult> run_query(const Storage& storage, const Query& query, Millis start, Millis end, Millis step,
                               const QueryOptions& options) {
  try {
    if (start < -kMaxTime || end > kMaxTime) fail({}, "the query's time is out of range");
    if (std::min(options.lookback, options.subquery_step) <= 0 ||
        std::max(options.lookback, options.subquery_step) > kMaxDuration)
      fail({}, "the lookback and the default step of subqueries must be between 1ms and 292 years");
    if (step != 0 && (end - start) / step >= options.max_steps)
      fail({}, fmt::format("found {} steps, expected at most {}; use a longer step or a shorter range",
                           (end - start) / step + 1, options.max_steps));
    if (!query.has_formulas()) return run_tree(storage, query.root(), start, end, step, options);
    Expr root = query.root();
    resolve_durations(root, step, end - start);
    return run_tree(storage, root, start, end, step, options);
  } catch (QueryError& error) {
    return std::move(error);
  }
}

}  // namespace

Grid Evaluator::evaluate(const Expr& expr, Steps steps) {
  assert(steps.count > 0 && (expr.type == ValueType::scalar || expr.type == ValueType::vector));
  if (expr.constant && steps.count > 1) return repeat_constant(expr, steps);
  switch (expr.kind) {
    case Expr::Kind::selector: return evaluate_selector(*this, expr, steps);
    case Expr::Kind::call: return evaluate_call(*this, expr, steps);
    case Expr::Kind::aggregate: return evaluate_aggregate(*this, expr, steps);
    case Expr::Kind::negate: return evaluate_negation(*this, expr, steps);
    case Expr::Kind::binary:
      return (is_set_operator(expr.op) ? evaluate_set_operator : evaluate_binary)(*this, expr, steps);
    default: break;
  }
  assert(expr.kind == Expr::Kind::number);
  Grid grid(1);
  grid.at(add_row(expr, grid, {}), 0) = expr.number;
  return grid;
}

Grid Evaluator::repeat_constant(const Expr& expr, Steps steps) {
  Grid once = evaluate(expr, {steps.start});
  Grid grid(steps.count);
  for (std::size_t row = 0; row < once.rows(); ++row) {
    spend(expr, static_cast<std::int64_t>(steps.count) * extra_cost(once.at(row, 0)));
    for (SampleValue& value : grid.cells(add_row(expr, grid, std::move(once.head(row))))) value = once.at(row, 0);
  }
  return grid;
}

Steps Evaluator::reference_times(const Expr& expr, Steps steps) const {
  if (expr.at != At::none) {
    steps.start = expr.at == At::time ? expr.at_time : expr.at == At::start ? start_ : end_;
    steps.interval = 0;
  }
  steps.start -= expr.offset;
  return steps;
}

std::size_t Evaluator::add_row(const Expr& expr, Grid& grid, RowHead head) {
  spend(expr, static_cast<std::int64_t>(grid.steps()));
  return grid.add_row(std::move(head));
}

void Evaluator::normalize(const Expr& expr, Grid& grid, bool may_merge) const {
  if (grid.rows() == 0) return;
  grid.remove_empty_rows();
  if (!options.delayed_name_removal) drop_names(grid);
  merge_equal_rows(expr, grid, may_merge);
}

void Evaluator::fail_budget(const Expr& expr) const {
  throw QueryError{.message = fmt::format(
                       "the query needs more than its budget of {} samples; select fewer series, or use a shorter "
                       "range or a longer step",
                       options.max_samples),
                   .place = expr.place,
                   .over_budget = true};
}

OrError<QueryResult> instant_query(const Storage& storage, const Query& query, Millis time,
                                   const QueryOptions& options) {
  return run_query(storage, query, time, time, 0, options);
}

OrError<QueryResult> range_query(const Storage& storage, const Query& query, Millis start, Millis end, Millis step,
                                 const QueryOptions& options) {
  if (query.type() != ValueType::scalar && query.type() != ValueType::vector)
    return QueryError{
        fmt::format("found a {}, expected a scalar or an instant vector for a range query", name_of(query.type())),
        query.root().place};
  if (step <= 0) return QueryError{"the step of a range query must be at least 1ms"};
  if (end < start) return QueryError{"the end of a range query must not be before its start"};
  return run_query(storage, query, start, end, step, options);
}

}  // namespace netsplit::promql
