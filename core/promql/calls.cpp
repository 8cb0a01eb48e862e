#include <array>
#include <cassert>

#include "core/promql/evaluator.h"
#include "core/promql/functions.h"

namespace netsplit::promql {
namespace {

/// The arguments of a function that works on one value or one window at a time.
struct CallArguments {
  const Expr* series = nullptr;
  std::array<ScalarSteps, 2> scalars;
  std::size_t scalar_count = 0;

  CallArguments(Evaluator& evaluator, const Expr& expr, Steps steps) {
    for (const Expr& arg : expr.args) {
      if (arg.type == ValueType::vector || arg.type == ValueType::matrix) series = &arg;
      if (arg.type != ValueType::scalar) continue;
      assert(scalar_count < scalars.size());
      scalars[scalar_count++] = ScalarSteps(evaluator, arg, steps);
    }
  }

  void set_step(FunctionCall& call, std::size_t step) const {
    call.time = call.steps.time(step);
    for (std::size_t i = 0; i < scalar_count; ++i) call.scalars[i] = scalars[i][step];
  }
};

/// Replaces each value by the time of its step in seconds.
void set_step_times(Grid& grid, Steps steps) {
  for (std::size_t row = 0; row < grid.rows(); ++row)
    for (std::size_t step = 0; step < steps.count; ++step)
      if (grid.at(row, step).present()) grid.at(row, step) = static_cast<double>(steps.time(step)) / 1000;
}

/// `arg` is null for `vector(time())`.
Grid vector_argument(Evaluator& evaluator, const Expr& call, const Expr* arg, Steps steps) {
  const bool times = !arg || call.function->takes_times;
  if (times && arg && arg->kind == Expr::Kind::selector) return evaluate_selector(evaluator, *arg, steps, true);
  Grid grid = arg ? evaluator.evaluate(*arg, steps) : Grid(steps.count);
  if (!arg)
    for (SampleValue& value : grid.cells(evaluator.add_row(call, grid, {}))) value = 0.0;
  if (times) set_step_times(grid, steps);
  return grid;
}

Grid map_each_value(Evaluator& evaluator, FunctionCall& call) {
  const Function& function = *call.expr.function;
  const CallArguments args(evaluator, call.expr, call.steps);
  Grid grid = vector_argument(evaluator, call.expr, args.series, call.steps);
  for (std::size_t row = 0; row < grid.rows(); ++row) {
    evaluator.spend(call.expr, static_cast<std::int64_t>(grid.steps()));
    grid.head(row).drops_name |= !function.keeps_name;
    call.labels = &grid.labels(row);
    call.first_of_series = true;
    for (std::size_t step = 0; function.of_value && step < grid.steps(); ++step) {
      SampleValue& value = grid.at(row, step);
      if (!value.present()) continue;
      args.set_step(call, step);
      value = function.of_value(call, value);
      call.first_of_series = false;
    }
  }
  return grid;
}

Grid reduce_each_window(Evaluator& evaluator, FunctionCall& call) {
  const Function& function = *call.expr.function;
  const CallArguments args(evaluator, call.expr, call.steps);
  RangeReader reader(evaluator, *args.series, call.steps);
  const Steps ends = reader.window_ends();
  Grid grid(call.steps.count);
  while (reader.next()) {
    if (grid.rows() == 0) grid.reserve(rows_to_reserve(reader.series_count(), call.steps));
    const std::size_t row = evaluator.add_row(call.expr, grid, reader.head());
    grid.head(row).drops_name |= !function.keeps_name;
    call.labels = &reader.head().labels;
    call.first_of_series = true;
    call.floats_only = reader.floats_only();
    const std::span<const Point> points = reader.points();
    std::size_t begin = 0;
    std::size_t end = ends.count == 1 ? points.size() : 0;
    for (std::size_t step = 0; step < ends.count; ++step) {
      call.window_end = ends.time(step);
      call.window_start = call.window_end - reader.range();
      begin = first_after(points, begin, call.window_start);
      end = first_after(points, std::max(begin, end), call.window_end);
      if (begin == end) continue;
      evaluator.spend(call.expr, static_cast<std::int64_t>(end - begin) * (1 + extra_cost(points[end - 1].value)));
      args.set_step(call, step);
      grid.at(row, step) = function.of_window(call, points.subspan(begin, end - begin));
      call.first_of_series = false;
    }
  }
  return grid;
}

Grid apply_to_grids(Evaluator& evaluator, FunctionCall& call) {
  const Expr& expr = call.expr;
  std::array<Grid, 5> few;
  std::vector<Grid> many(expr.args.size() > few.size() ? expr.args.size() : 0);
  const std::span<Grid> grids(many.empty() ? few.data() : many.data(), expr.args.size());
  for (std::size_t i = 0; i < grids.size(); ++i) {
    const Expr& arg = expr.args[i];
    if (arg.type == ValueType::matrix) {
      grids[i] = reduce_each_window(evaluator, call);
      grids[i].remove_empty_rows();
    } else if (arg.type != ValueType::string) {
      grids[i] = vector_argument(evaluator, expr, &arg, call.steps);
    }
  }
  Grid grid = expr.function->of_grids(call, grids);
  if (grid.rows() == 0) return Grid(call.steps.count);
  evaluator.spend(expr, static_cast<std::int64_t>(grid.rows() * grid.steps()));
  return grid;
}

}  // namespace

Grid evaluate_call(Evaluator& evaluator, const Expr& expr, Steps steps) {
  const Function& function = *expr.function;
  FunctionCall call{expr, steps, evaluator.annotations};
  const bool by_window = function.of_window && !function.of_grids;
  Grid grid = (function.of_grids ? apply_to_grids : by_window ? reduce_each_window : map_each_value)(evaluator, call);
  // After a function over windows Prometheus refuses equal labels even at different steps.
  evaluator.normalize(expr, grid, !function.of_window);
  assert(expr.type == ValueType::vector || grid.rows() == 1);
  return grid;
}

}  // namespace netsplit::promql
