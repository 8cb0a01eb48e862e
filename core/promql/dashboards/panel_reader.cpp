#include "core/promql/dashboards/panel_reader.h"

#include <fmt/format.h>

#include "core/promql/credentials.h"
#include "core/promql/dashboards/panel_style.h"
#include "core/promql/format.h"
#include "core/text/plain_text.h"

namespace netsplit::promql::dashboards {
namespace {

/// Where the two schemas keep the parts of a panel.
struct PanelParts {
  std::string type;
  Cursor title;
  Cursor style;
  Cursor queries;
  Cursor query_options;
  Cursor transformations;
};

PanelParts parts_of(const Cursor& json) {
  const Cursor spec = json["spec"];
  if (!spec) return {label_of(json["type"]), json["title"], json, json["targets"], json, json["transformations"]};
  const Cursor data = spec["data"]["spec"];
  const Cursor style = spec["vizConfig"];
  return {label_of(style["group"].or_else(style["kind"])),
          spec["title"],
          style["spec"],
          data["queries"],
          data["queryOptions"],
          data["transformations"]};
}

std::optional<Panel::Kind> kind_of_panel(std::string_view type) {
  if (type == "timeseries" || type == "graph") return Panel::Kind::time_series;
  if (type == "stat" || type == "singlestat" || type == "grafana-singlestat-panel") return Panel::Kind::stat;
  if (type == "gauge" || type == "bargauge") return Panel::Kind::gauge;
  if (type == "table" || type == "table-old") return Panel::Kind::table;
  if (type == "heatmap") return Panel::Kind::heat_map;
  return std::nullopt;
}

/// Takes a column's heading and unit from what renames and overrides it, since the panel's own unit may be wrong for it.
void read_column(const PanelParts& parts, std::string name, Target& target) {
  for (const Cursor& step : parts.transformations.items())
    if (std::string renamed = label_of(step["spec"].or_else(step)["options"]["renameByName"][name]); !renamed.empty())
      name = std::move(renamed);
  target.column = name;
  for (const Cursor& style : parts.style["styles"].items()) {
    if (style["pattern"].text() != name) continue;
    if (!label_of(style["alias"]).empty()) target.column = label_of(style["alias"]);
    target.unit = label_of(style["unit"]);
  }
  for (const Cursor& entry : parts.style["fieldConfig"]["overrides"].items()) {
    const std::string_view matched = entry["matcher"]["options"].text();
    if (matched != name && matched != target.column) continue;
    for (const Cursor& property : entry["properties"].items()) {
      if (property["id"].text() == "unit") target.unit = label_of(property["value"]);
      if (property["id"].text() == "displayName" && !label_of(property["value"]).empty())
        target.column = label_of(property["value"]);
    }
  }
}

void read_time_settings(const Cursor& json, Panel& panel) {
  for (const auto& [field, name] : {std::pair("interval", "minimum interval"), std::pair("timeShift", "time shift")})
    if (const std::string value = label_of(json[field]); !value.empty())
      add_once(panel.not_drawn, fmt::format("{} {}", name, value));
  const std::string from = label_of(json["timeFrom"]);
  panel.relative_time = parse_millis(from.starts_with("now-") ? from.substr(4) : from).value_or(0);
  if (panel.relative_time == 0 && !from.empty()) add_once(panel.not_drawn, "relative time " + from);
}

void read_target(const Cursor& json, const PanelParts& parts, const DataSources& sources, Panel& panel) {
  const bool resource = static_cast<bool>(json["spec"]);
  const Cursor head = resource ? json["spec"] : json;
  const Cursor body = resource ? head["query"]["spec"] : json;
  const std::string id = label_of(head["refId"]);
  const std::string name = id.empty() ? "a query" : "query " + id;
  if (head["hide"].is("true") || head["hidden"].is("true")) return;

  std::string plugin = resource ? plugin_of_resource(head["query"]) : sources.plugin_of(json["datasource"]);
  // A query's own data source counts only in a mixed panel. Elsewhere it may be left over from an earlier one.
  if (std::string common = sources.plugin_of(parts.style["datasource"]); !common.empty() && plugin != "__expr__")
    plugin = std::move(common);
  if (plugin == "__expr__") return add_once(panel.not_drawn, name + ", which is an expression of Grafana's");
  if (!DataSources::answers_promql(plugin)) return add_once(panel.not_drawn, name + " of the data source " + plugin);
  const std::string written(trimmed(without_comments(body["expr"].text())));
  if (written.empty()) return add_once(panel.not_drawn, name + ", which has no PromQL");

  Target target{.query = query_in(body["expr"]),
                .legend = label_of(body["legendFormat"]),
                .true_query = query_in(body["trueExpr"]),
                .instant = body["instant"].is("true") && !body["range"].is("true"),
                .column = label_of(body["columnTitle"]),
                .unit = label_of(body["columnUnit"]),
                .buckets = body["format"].text() == "heatmap"};
  if (target.query != written) add_once(panel.not_drawn, "the URL in " + name);
  if (target.legend == "__auto") target.legend.clear();
  if (panel.kind == Panel::Kind::table && !id.empty()) {
    read_column(parts, "Value #" + id, target);
    if (target.column == "Value #" + id && parts.queries.items().size() == 1) read_column(parts, "Value", target);
  }
  read_time_settings(body, panel);
  panel.targets.push_back(std::move(target));
}

void note_placement(const Placement& placement, Panel& panel) {
  panel.repeat = placement.repeat.empty() ? placement.row_repeat : placement.repeat;
  if (!panel.repeat.empty()) add_once(panel.not_drawn, "a copy for each " + panel.repeat + " (all are in this panel)");
  if (!placement.row_repeat.empty() && placement.row_repeat != panel.repeat)
    add_once(panel.not_drawn, "a row for each " + placement.row_repeat);
  if (placement.conditional) add_once(panel.not_drawn, "the condition for showing it");
}

}  // namespace

void read_panel(const Cursor& json, const Placement& placement, const DataSources& sources, Dashboard& into) {
  const PanelParts parts = parts_of(json);
  const std::optional<Panel::Kind> kind = kind_of_panel(parts.type);
  Panel panel{.title = label_of(parts.title), .row = placement.row, .width = placement.width};
  const auto leave_out = [&](std::string_view why) {
    into.not_drawn.push_back(
        fmt::format("panel {}: {}", panel.title.empty() ? "without a title" : in_quotes(panel.title), why));
  };
  if (!kind && json["spec"].or_else(json)["libraryPanel"])
    return leave_out("it is a library panel, which is not in the file");
  if (!kind) return leave_out(parts.type.empty() ? "it has no type" : "the type " + parts.type + " is not drawn");
  panel.kind = *kind;

  const std::vector<Cursor> queries = parts.queries.items();
  if (queries.size() > kMaxTargets)
    throw FileError(fmt::format("found {} queries in the panel {}, expected at most {}", queries.size(),
                                in_quotes(panel.title), kMaxTargets));
  for (const Cursor& line : json["notDrawn"].items()) add_once(panel.not_drawn, label_of(line));
  for (const Cursor& query : queries) read_target(query, parts, sources, panel);
  if (panel.targets.empty())
    return leave_out(panel.not_drawn.empty() ? "it shows no query" : "cannot draw " + panel.not_drawn.front());
  read_style(parts.style, parts.type, panel);
  for (const Cursor& step : parts.transformations.items())
    if (!step["spec"].or_else(step)["disabled"].is("true"))
      add_once(panel.not_drawn,
               "transformation " +
                   label_of(step["id"].or_else(step["spec"]["id"]).or_else(step["group"]).or_else(step["kind"])));
  read_time_settings(parts.query_options, panel);
  note_placement(placement, panel);
  into.panels.push_back(std::move(panel));
}

}  // namespace netsplit::promql::dashboards
