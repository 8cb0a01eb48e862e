#include "core/promql/dashboards/panel_data.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

#include "core/promql/dashboards/field.h"
#include "core/promql/dashboards/heat_map.h"
#include "core/promql/dashboards/variables.h"

namespace netsplit::promql::dashboards {
namespace {

constexpr double kGapValue = std::numeric_limits<double>::quiet_NaN();

/// The series that one query gave, for one value of the variable by which the panel repeats.
struct TargetAnswer {
  std::size_t target = 0;
  std::string copy;    ///< That value; empty if there is only one.
  std::string legend;  ///< With the variables' values in it.
  std::vector<Series> series;
};

Millis multiple_at_or_before(Millis time, Millis step) { return time - (time % step + step) % step; }

double reduce_values(std::span<const double> values, Panel::Reducer reducer) {
  double result = kGapValue;
  std::size_t count = 0;
  for (const double value : values) {
    if (std::isnan(value)) continue;
    if (count++ == 0 || reducer == Panel::Reducer::last)
      result = value;
    else if (reducer == Panel::Reducer::min)
      result = std::min(result, value);
    else if (reducer == Panel::Reducer::max)
      result = std::max(result, value);
    else
      result += value;
  }
  return reducer == Panel::Reducer::mean && count > 0 ? result / static_cast<double>(count) : result;
}

std::string legend_of(const TargetAnswer& answer, const Labels& labels) {
  std::string name;
  std::string_view rest = answer.legend;
  for (std::size_t open = rest.find("{{"); open != std::string_view::npos; open = rest.find("{{")) {
    const std::size_t close = rest.find("}}", open);
    if (close == std::string_view::npos) break;
    name.append(rest.substr(0, open)).append(labels.get(trimmed(rest.substr(open + 2, close - open - 2))));
    rest.remove_prefix(close + 2);
  }
  name += rest;
  if (trimmed(name).empty()) name = labels.empty() ? "Value" : to_selector(labels);
  return answer.copy.empty() || name.starts_with(answer.copy) ? name : answer.copy + ": " + name;
}

/// The variables once for each copy of a panel that repeats, with the copy's value.
std::vector<std::pair<std::string, std::vector<Variable>>> copies_of(const Panel& panel,
                                                                     std::span<const Variable> variables) {
  const std::vector<Variable> given(variables.begin(), variables.end());
  std::vector<std::pair<std::string, std::vector<Variable>>> copies;
  for (std::size_t i = 0; i < given.size() && copies.empty(); ++i) {
    if (given[i].name != panel.repeat) continue;
    const std::vector<std::string> values = chosen_values(given[i]);
    for (const std::string& value : values) {
      if (copies.size() > kMaxRepeats) break;
      copies.emplace_back(values.size() > 1 ? value : "", given).second[i].chosen = value;
    }
  }
  if (copies.empty()) copies.emplace_back("", given);
  return copies;
}

class PanelEvaluator {
 public:
  PanelEvaluator(const Panel& panel, const Storage& storage, const Window& window, const QueryOptions& options)
      : panel_(panel), storage_(storage), window_(window), options_(options) {
    window_.step = std::max<Millis>(window.step, 1);
    if (panel.relative_time > 0) window_.from = std::max(window.from, window.to - panel.relative_time);
    last_ = multiple_at_or_before(window.to, window_.step);
    data_.step = window_.step;
    data_.first = std::min(multiple_at_or_before(window_.from + data_.step - 1, data_.step), last_);
  }

  PanelData evaluate(std::span<const Variable> variables, Asked asked) && {
    if (const Millis steps = (last_ - data_.first) / data_.step + 1; steps > options_.max_steps) {
      data_.errors.push_back(
          fmt::format("found {} steps, expected at most {}; use a longer step", steps, options_.max_steps));
      return std::move(data_);
    }
    auto copies = copies_of(panel_, variables);
    if (copies.size() > kMaxRepeats) {
      copies.pop_back();
      data_.errors.push_back(fmt::format("only the first {} values of {} are drawn", kMaxRepeats, panel_.repeat));
    }
    for (const auto& [copy, values] : copies)
      for (std::size_t i = 0; i < panel_.targets.size(); ++i) {
        const Target& target = panel_.targets[i];
        const std::string& text =
            asked == Asked::truth && !target.true_query.empty() ? target.true_query : target.query;
        answers_.push_back(
            {i, copy, interpolate(target.legend, values, window_), run(interpolate(text, values, window_), target)});
      }
    if (panel_.kind == Panel::Kind::heat_map)
      make_heat_map();
    else if (panel_.kind == Panel::Kind::table)
      make_table();
    else
      make_curves();
    for (PanelData::Curve& curve : data_.curves) {
      curve.reduced = reduce_values(curve.values, panel_.reducer);
      std::replace_if(
          curve.values.begin(), curve.values.end(), [](double v) { return std::isinf(v); }, kGapValue);
    }
    std::sort(data_.missing.begin(), data_.missing.end());
    return std::move(data_);
  }

 private:
  std::size_t steps() const { return static_cast<std::size_t>((last_ - data_.first) / data_.step) + 1; }

  std::vector<Series> failed(std::string line) {
    add_once(data_.errors, std::move(line));
    return {};
  }

  std::vector<Series> over_budget() {
    data_.samples = options_.max_samples;
    return failed(
        fmt::format("the panel needs more than its budget of {} samples; select fewer series or a shorter time",
                    options_.max_samples));
  }

  /// Of a selector with several names, one is enough.
  void note_missing_metrics(const Query& query) {
    const auto exists = [&](const std::string& metric) {
      const Matcher named = Matcher::equal_to(std::string(kNameLabel), metric);
      // ALERTS has no series until an alert is active.
      return metric == "ALERTS" || !storage_.select({&named, 1}).empty();
    };
    for (const Expr* selector : query.selectors())
      if (const auto names = Query({}, *selector).metric_names(); std::none_of(names.begin(), names.end(), exists))
        for (const std::string& metric : names) add_once(data_.missing, metric);
  }

  std::vector<Series> run(const std::string& text, const Target& target) {
    const OrError<Query> parsed = parse_query(text);
    if (const auto* error = std::get_if<QueryError>(&parsed)) return failed(error->line(text));
    const auto& query = std::get<Query>(parsed);
    note_missing_metrics(query);
    if (query.type() != ValueType::vector && query.type() != ValueType::scalar)
      return failed(fmt::format("found a {}, expected an instant vector or a scalar; use a function such as rate()",
                                name_of(query.type())));
    QueryOptions options = options_;
    options.annotate = false;
    if (target.buckets) options.prefers_native = false;  // True values are to have the same buckets.
    options.max_samples -= data_.samples;
    if (options.max_samples <= 0) return over_budget();
    OrError<QueryResult> result = target.instant
                                      ? instant_query(storage_, query, last_, options)
                                      : range_query(storage_, query, data_.first, last_, data_.step, options);
    if (const auto* error = std::get_if<QueryError>(&result))
      return error->over_budget ? over_budget() : failed(error->line(text));
    data_.samples += std::get<QueryResult>(result).samples;
    return std::move(std::get<QueryResult>(result).series);
  }

  /// False, with a line, for a series that has native histograms.
  bool has_numbers(const Series& series) {
    if (std::none_of(series.points.begin(), series.points.end(), [](const Point& p) { return p.value.is_histogram(); }))
      return !series.points.empty();
    failed("found native histograms, expected numbers; use histogram_quantile() or histogram_count(), or a heat map");
    return false;
  }

  /// False if the answer has no classic buckets.
  bool add_bucket_curves(const TargetAnswer& answer) {
    HeatMap map(data_.first, data_.step, steps());
    for (const Series& series : answer.series)
      if (!series.labels.get("le").empty()) map.add(series);
    std::vector<PanelData::Curve> rows = map.rows();
    for (PanelData::Curve& row : rows) {
      if (!answer.copy.empty()) row.name = answer.copy + ": " + row.name;
      if (data_.curves.size() == kMaxCurves)
        ++data_.left_out;
      else
        data_.curves.push_back(std::move(row));
    }
    return !rows.empty();
  }

  void make_curves() {
    for (const TargetAnswer& answer : answers_) {
      if (panel_.targets[answer.target].buckets && add_bucket_curves(answer)) continue;
      for (const Series& series : answer.series) {
        if (!has_numbers(series)) continue;
        if (data_.curves.size() == kMaxCurves) {
          ++data_.left_out;
          continue;
        }
        data_.curves.push_back({legend_of(answer, series.labels), std::vector<double>(steps(), kGapValue)});
        for (const Point& point : series.points)
          data_.curves.back().values[static_cast<std::size_t>((point.time - data_.first) / data_.step)] =
              point.value.number;
      }
    }
  }

  void make_heat_map() {
    HeatMap map(data_.first, data_.step, steps());
    for (const TargetAnswer& answer : answers_)
      for (const Series& series : answer.series)
        if (!map.add(series)) failed("found a series without the label le, expected buckets; aggregate by (le)");
    data_.curves = map.rows();
  }

  /// A row for each label set, and a column for each label and each query, with the query's last value.
  void make_table() {
    LabelsIndex index;
    std::vector<std::vector<std::string>> values;
    std::set<std::string> names;
    for (const TargetAnswer& answer : answers_) {
      const Target& target = panel_.targets[answer.target];
      for (const Series& series : answer.series) {
        if (!has_numbers(series)) continue;
        Labels key = answer.copy.empty() ? series.labels : series.labels.with(panel_.repeat, answer.copy);
        if (panel_.targets.size() > 1) key = key.without_name();
        const std::size_t row = index.add(key);
        if (row >= kMaxRows) continue;
        if (row == values.size()) values.emplace_back(panel_.targets.size());
        for (const LabelPair& pair : key) names.emplace(pair.name);
        values[row][answer.target] =
            format_value(series.points.back().value.number, target.unit.empty() ? panel_.unit : target.unit);
      }
    }
    data_.left_out = index.size() - values.size();
    data_.columns.assign(names.begin(), names.end());
    for (std::size_t i = 0; i < panel_.targets.size(); ++i) {
      const std::string& column = panel_.targets[i].column;
      const std::string plain = panel_.targets.size() == 1 ? "Value" : fmt::format("Value #{}", i + 1);
      data_.columns.push_back(column.empty() ? plain : column);
    }
    for (std::size_t row = 0; row < values.size(); ++row) {
      std::vector<std::string>& cells = data_.rows.emplace_back();
      for (const std::string& name : names) cells.emplace_back(index[row].get(name));
      cells.insert(cells.end(), values[row].begin(), values[row].end());
    }
  }

  const Panel& panel_;
  const Storage& storage_;
  Window window_;
  QueryOptions options_;
  Millis last_ = 0;  ///< The last step, at which instant queries are asked.
  std::vector<TargetAnswer> answers_;
  PanelData data_;
};

/// False if the query can select a metric that it does not name. A query that does not parse selects none.
bool add_metrics(const std::string& text, std::set<std::string>& names) {
  const OrError<Query> parsed = parse_query(text);
  const auto* query = std::get_if<Query>(&parsed);
  if (!query) return true;
  for (const Expr* selector : query->selectors()) {
    const std::vector<std::string> named = Query({}, *selector).metric_names();
    if (named.empty()) return false;
    names.insert(named.begin(), named.end());
  }
  return true;
}

}  // namespace

PanelData evaluate_panel(const Panel& panel, std::span<const Variable> variables, const Storage& storage,
                         const Window& window, const QueryOptions& options, Asked asked) {
  return PanelEvaluator(panel, storage, window, options).evaluate(variables, asked);
}

std::vector<std::string> metrics_of(std::span<const Panel> panels, std::span<const Variable> variables) {
  std::set<std::string> names;
  for (const Panel& panel : panels)
    for (const auto& [copy, values] : copies_of(panel, variables))
      for (const Target& target : panel.targets)
        for (const std::string* text : {&target.query, &target.true_query})
          if (!add_metrics(interpolate(*text, values, {.to = 60'000}), names)) return {};
  return {names.begin(), names.end()};
}

}  // namespace netsplit::promql::dashboards
