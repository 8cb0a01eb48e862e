// Functions of a whole vector: its labels, its order, its absence, and conversions.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/sort_stably.h"
#include "core/promql/credentials.h"
#include "core/promql/format.h"
#include "core/promql/functions/groups.h"
#include "core/text/credentials.h"

namespace netsplit::promql::functions {
namespace {

/// Nested calls could otherwise double a label's length at each level.
constexpr std::size_t kMaxMadeLabelBytes = 1 << 16;

void check_label_name(const Expr& call, std::size_t argument, std::string_view role) {
  const Expr& name = call.args[argument];
  if (name.text.empty() || !is_utf8(name.text))
    fail(name.place, "invalid " + std::string(role) + " label name in " + std::string(call.function->name) +
                         "(): " + go_quoted(name.text));
}

void check_label_size(const FunctionCall& call, const std::string& value) {
  if (value.size() > kMaxMadeLabelBytes)
    fail(call.expr.place, std::string(call.expr.function->name) + "() makes a label of more than " +
                              std::to_string(kMaxMadeLabelBytes) + " bytes");
}

/// Sets the label that the call's second argument names.
void set_destination(const FunctionCall& call, RowHead& head, const std::string& value) {
  check_label_size(call, value);
  const std::string& name = call.expr.args[1].text;
  head.labels = head.labels.with(name, value);
  if (name == kNameLabel) head.drops_name = false;
}

// label_replace(vector, destination, replacement, source, pattern)
void prepare_label_replace(Expr& call) {
  const Expr& pattern = call.args[4];
  auto compiled = Regex::compile(pattern.text);
  if (const auto* why = std::get_if<std::string>(&compiled)) {
    // The reason quotes the expression.
    const bool is_secret = names_credential(call.args[3].text) || may_hold_credentials(pattern.text);
    fail(pattern.place, "invalid regular expression in label_replace()" + (is_secret ? "" : ": " + *why));
  }
  call.regex = std::get<Regex>(std::move(compiled));
  check_label_name(call, 1, "destination");
}

Grid label_replace(const FunctionCall& call, std::span<Grid> arguments) {
  Grid grid = std::move(arguments[0]);
  const std::vector<Expr>& args = call.expr.args;
  const std::string& replacement = args[2].text;
  const auto references = static_cast<std::uint64_t>(std::count(replacement.begin(), replacement.end(), '$'));
  for (std::size_t row = 0; row < grid.rows(); ++row) {
    const std::string_view source = grid.labels(row).get(args[3].text);
    // Checked before the expansion, which could exhaust memory.
    if (references * source.size() > 256 * kMaxMadeLabelBytes)
      fail(args[2].place, "the replacement has " + std::to_string(references) +
                              " references, too many for a label of " + std::to_string(source.size()) + " bytes");
    if (const auto value = call.expr.regex->expand(source, replacement)) set_destination(call, grid.head(row), *value);
  }
  return grid;
}

// label_join(vector, destination, separator, source...)
void prepare_label_join(Expr& call) {
  for (std::size_t i = 3; i < call.args.size(); ++i) check_label_name(call, i, "source");
  check_label_name(call, 1, "destination");
}

Grid label_join(const FunctionCall& call, std::span<Grid> arguments) {
  Grid grid = std::move(arguments[0]);
  const std::vector<Expr>& args = call.expr.args;
  for (std::size_t row = 0; row < grid.rows(); ++row) {
    std::string value;
    for (std::size_t i = 3; i < args.size(); ++i) {
      if (i > 3) value += args[2].text;
      value += grid.labels(row).get(args[i].text);
      check_label_size(call, value);
    }
    set_destination(call, grid.head(row), value);
  }
  return grid;
}

/// Drops histograms. NaN comes last in both directions.
Grid sort_by_value(const FunctionCall& call, Grid grid, bool descending) {
  for (std::size_t row = 0; row < grid.rows(); ++row)
    for (SampleValue& cell : grid.cells(row))
      if (cell.is_histogram()) cell = SampleValue();
  if (grid.steps() != 1) {
    call.annotations.warn(call.expr.place,
                          "sort is ineffective for range queries since results are always ordered by labels");
    return grid;
  }
  grid.keep_rows(stable_order(grid.rows(), [&](std::size_t a, std::size_t b) {
    const double x = grid.at(a, 0).number;
    const double y = grid.at(b, 0).number;
    if (std::isnan(x) || std::isnan(y)) return !std::isnan(x);
    return descending ? x > y : x < y;
  }));
  return grid;
}

Grid sort_ascending(const FunctionCall& call, std::span<Grid> arguments) {
  return sort_by_value(call, std::move(arguments[0]), false);
}
Grid sort_descending(const FunctionCall& call, std::span<Grid> arguments) {
  return sort_by_value(call, std::move(arguments[0]), true);
}

/// The labels that a missing series would have had: those that a selector sets with `=`, unless a later matcher names them too.
Labels labels_of_absent(const Expr& argument) {
  if (argument.kind != Expr::Kind::selector) return {};
  std::vector<LabelPair> pairs;
  LabelsIndex already_set;
  for (const Matcher& matcher : argument.matchers) {
    if (matcher.name == kNameLabel) continue;
    const std::size_t known = already_set.size();
    const bool sets = matcher.op == MatchOp::equal && already_set.add({{matcher.name, "set"}}) == known;
    pairs.push_back({matcher.name, sets ? std::string_view(matcher.value) : std::string_view()});
  }
  return Labels(std::move(pairs));
}

Grid absent(const FunctionCall& call, std::span<Grid> arguments) {
  const Grid& found = arguments[0];
  Grid grid(call.steps.count);
  for (SampleValue& cell : grid.cells(grid.add_row({}))) cell = 1.0;
  for (std::size_t row = 0; row < found.rows(); ++row)
    for (std::size_t step = 0; step < found.steps(); ++step)
      if (found.at(row, step).present()) grid.at(0, step) = SampleValue();
  grid.remove_empty_rows();
  if (grid.rows() > 0) grid.head(0).labels = labels_of_absent(call.expr.args[0]);
  return grid;
}

SampleValue has_samples(const FunctionCall&, Window) { return 1.0; }

/// The vector's only float, or NaN.
Grid to_scalar(const FunctionCall& call, std::span<Grid> arguments) {
  const Grid& vector = arguments[0];
  Grid grid(call.steps.count);
  const std::span<SampleValue> cells = grid.cells(grid.add_row({}));
  for (std::size_t row = 0; row < vector.rows(); ++row) {
    for (std::size_t step = 0; step < cells.size(); ++step)
      if (const SampleValue& value = vector.at(row, step); value.is_float())
        cells[step] = cells[step].present() ? kNaN : value.number;
  }
  for (SampleValue& cell : cells)
    if (!cell.present()) cell = kNaN;
  return grid;
}

Grid to_vector(const FunctionCall&, std::span<Grid> arguments) { return std::move(arguments[0]); }

constexpr std::array<ValueType, 5> kVectorAndStrings{ValueType::vector, ValueType::string, ValueType::string,
                                                     ValueType::string, ValueType::string};

constexpr Function kVectorFunctions[] = {
    {.name = "label_replace",
     .parameters = kVectorAndStrings,
     .least = 5,
     .most = 5,
     .of_grids = label_replace,
     .prepare = prepare_label_replace},
    {.name = "label_join",
     .parameters = kVectorAndStrings,
     .least = 3,
     .most = -1,
     .of_grids = label_join,
     .prepare = prepare_label_join},
    {.name = "sort", .parameters = {ValueType::vector}, .of_grids = sort_ascending},
    {.name = "sort_desc", .parameters = {ValueType::vector}, .of_grids = sort_descending},
    {.name = "absent", .parameters = {ValueType::vector}, .of_grids = absent},
    {.name = "absent_over_time", .parameters = {ValueType::matrix}, .of_window = has_samples, .of_grids = absent},
    {.name = "scalar", .parameters = {ValueType::vector}, .result = ValueType::scalar, .of_grids = to_scalar},
    {.name = "vector", .parameters = {ValueType::scalar}, .of_grids = to_vector},
};

}  // namespace

std::span<const Function> vector_functions() { return kVectorFunctions; }

}  // namespace netsplit::promql::functions
