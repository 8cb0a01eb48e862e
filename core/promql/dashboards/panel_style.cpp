#include "core/promql/dashboards/panel_style.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/ascii.h"
#include "core/base/sort_stably.h"
#include "core/promql/format.h"

namespace netsplit::promql::dashboards {
namespace {

constexpr double kBaseThreshold = -std::numeric_limits<double>::infinity();

std::vector<double> comma_separated_numbers(std::string_view text) {
  std::vector<double> numbers;
  for (const std::string_view word : words_in(text, ",)"))
    if (const auto number = parse_float(trimmed(word))) numbers.push_back(*number);
  return numbers;
}

/// Red is bad, and orange and yellow warn. Takes "dark-red", "#e24d42" and "rgba(245, 54, 54, 0.9)".
Threshold::Level level_of_colour(std::string_view written) {
  const std::string colour = lower_case(written);
  if (colour.ends_with("red") || colour == "critical") return Threshold::Level::bad;
  if (colour.ends_with("orange") || colour.ends_with("yellow") || colour == "warning") return Threshold::Level::warning;
  std::vector<double> rgb;
  if (colour.starts_with("rgb")) rgb = comma_separated_numbers(std::string_view(colour).substr(colour.find('(') + 1));
  if (colour.starts_with('#') && colour.size() >= 7)
    for (std::size_t at = 1; at < 7; at += 2)
      rgb.push_back(parse_float("0x" + colour.substr(at, 2) + "p0").value_or(0));
  if (rgb.size() < 3 || rgb[0] < 1.5 * rgb[2] || rgb[0] < 0.9 * rgb[1] || rgb[0] < 100) return Threshold::Level::good;
  return rgb[1] < 0.42 * rgb[0] ? Threshold::Level::bad : Threshold::Level::warning;
}

void read_reducer(const std::string& name, Panel& panel) {
  if (name == "mean" || name == "avg")
    panel.reducer = Panel::Reducer::mean;
  else if (name == "min")
    panel.reducer = Panel::Reducer::min;
  else if (name == "max")
    panel.reducer = Panel::Reducer::max;
  else if (name == "sum" || name == "total")
    panel.reducer = Panel::Reducer::sum;
  else if (!name.empty() && name != "last" && name != "lastNotNull" && name != "current")
    add_once(panel.not_drawn, "reducer " + name + " (the last value is shown)");
}

void read_steps(const Cursor& thresholds, Panel& panel) {
  const bool relative = thresholds["mode"].text() == "percentage";
  const double low = panel.min.value_or(0);
  const double high = panel.max.value_or(panel.unit == "percentunit" ? 1 : 100);
  for (const Cursor& step : thresholds["steps"].or_else(thresholds).items()) {
    if (!step.is_map()) continue;
    std::optional<double> from = number_in(step["value"]);
    if (from && relative) from = low + (high - low) * *from / 100;
    panel.thresholds.push_back({from.value_or(kBaseThreshold), level_of_colour(step["color"].text())});
  }
}

void read_graph_style(const Cursor& style, Panel& panel) {
  const std::vector<Cursor> axes = style["yaxes"].or_else(style["y_formats"]).items();
  if (!axes.empty()) {
    panel.unit = label_of(axes[0]["format"].or_else(axes[0]));
    panel.min = number_in(axes[0]["min"]);
    panel.max = number_in(axes[0]["max"]);
    if (number_in(axes[0]["logBase"]) > 1) add_once(panel.not_drawn, "logarithmic axis");
  }
  panel.stacked = style["stack"].is("true");
  if (panel.stacked && style["percentage"].is("true")) add_once(panel.not_drawn, "stacking to 100 %");
  for (const Cursor& threshold : style["thresholds"].items()) {
    const std::optional<double> value = number_in(threshold["value"]);
    if (!value) continue;
    const Threshold::Level level = level_of_colour(threshold["colorMode"].text());
    const bool below = threshold["op"].text() == "lt";
    if (below) panel.thresholds.push_back({kBaseThreshold, level});
    panel.thresholds.push_back({*value, below ? Threshold::Level::good : level});
  }
  if (!style["seriesOverrides"].items().empty()) add_once(panel.not_drawn, "overrides");
  if (style["alert"]) add_once(panel.not_drawn, "alert");
}

void read_singlestat_style(const Cursor& style, Panel& panel) {
  panel.unit = label_of(style["format"]);
  read_reducer(style["valueName"] ? label_of(style["valueName"]) : "avg", panel);
  if (style["gauge"]["show"].is("true")) {
    panel.kind = Panel::Kind::gauge;
    panel.min = number_in(style["gauge"]["minValue"]);
    panel.max = number_in(style["gauge"]["maxValue"]);
  }
  for (const Cursor& map : style["valueMaps"].items())
    if (map["value"].text() != "null") add_once(panel.not_drawn, "value mappings");
  if (panel.kind != Panel::Kind::gauge && !style["colorValue"].is("true") && !style["colorBackground"].is("true"))
    return;
  const std::vector<double> limits = comma_separated_numbers(style["thresholds"].text());
  const std::vector<Cursor> colours = style["colors"].items();
  for (std::size_t i = 0; !limits.empty() && i <= limits.size() && i < colours.size(); ++i)
    panel.thresholds.push_back({i == 0 ? kBaseThreshold : limits[i - 1], level_of_colour(colours[i].text())});
}

void read_field_config(const Cursor& style, Panel& panel) {
  const Cursor options = style["options"];
  const Cursor defaults = options["fieldOptions"]["defaults"].or_else(style["fieldConfig"]["defaults"]);
  const Cursor custom = defaults["custom"];
  panel.unit = label_of(defaults["unit"]);
  panel.min = number_in(defaults["min"]);
  panel.max = number_in(defaults["max"]);
  if (!defaults["mappings"].items().empty()) add_once(panel.not_drawn, "value mappings");
  if (!style["styles"].items().empty()) add_once(panel.not_drawn, "column styles");
  // Every panel is saved with a threshold at 80, whether it shows thresholds or not.
  bool shows_thresholds = false;
  if (panel.kind == Panel::Kind::time_series) {
    const std::string_view stacking = custom["stacking"]["mode"].text();
    panel.stacked = stacking == "normal" || stacking == "percent";
    if (stacking == "percent") add_once(panel.not_drawn, "stacking to 100 %");
    if (custom["scaleDistribution"]["type"].text().ends_with("log")) add_once(panel.not_drawn, "logarithmic axis");
    shows_thresholds = custom["thresholdsStyle"]["mode"] && custom["thresholdsStyle"]["mode"].text() != "off";
  } else if (panel.kind == Panel::Kind::heat_map) {
    panel.unit = label_of(options["yAxis"]["unit"].or_else(style["yAxis"]["format"]).or_else(defaults["unit"]));
  } else if (panel.kind != Panel::Kind::table) {
    const std::vector<Cursor> reducers = options["reduceOptions"].or_else(options["fieldOptions"])["calcs"].items();
    if (!reducers.empty()) read_reducer(label_of(reducers[0]), panel);
    const Cursor colouring = defaults["color"]["mode"];
    shows_thresholds = options["colorMode"].text() != "none" && (!colouring || colouring.text() == "thresholds");
  }
  if (shows_thresholds) read_steps(defaults["thresholds"].or_else(options["fieldOptions"]["thresholds"]), panel);
}

}  // namespace

void read_style(const Cursor& style, std::string_view type, Panel& panel) {
  if (type == "graph")
    read_graph_style(style, panel);
  else if (type.find("singlestat") != std::string_view::npos)
    read_singlestat_style(style, panel);
  else
    read_field_config(style, panel);
  if (!style["fieldConfig"]["overrides"].items().empty()) add_once(panel.not_drawn, "overrides");
  std::erase_if(panel.thresholds,
                [](const Threshold& t) { return !std::isfinite(t.from) && t.from != kBaseThreshold; });
  sort_stably(panel.thresholds, [](const Threshold& a, const Threshold& b) { return a.from < b.from; });
}

}  // namespace netsplit::promql::dashboards
