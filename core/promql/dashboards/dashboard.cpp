#include "core/promql/dashboards/dashboard.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/sort_stably.h"
#include "core/promql/dashboards/panel_reader.h"
#include "core/promql/dashboards/variable_reader.h"
#include "core/text/document.h"
#include "core/text/plain_text.h"

namespace netsplit::promql::dashboards {
namespace {

constexpr JsonLimits kDashboardLimits{.text = kMaxDashboardBytes, .values = 400'000};

/// The dashboard itself, also inside an answer of Grafana's API or a resource. Missing if there is none.
Cursor unwrapped(const Cursor& root) {
  for (const Cursor& body : {root, root["dashboard"], root["spec"], root["dashboard"]["spec"]})
    if (body["panels"].is_list() || body["rows"].is_list() || (body["elements"].is_map() && body["layout"]))
      return body;
  return {};
}

Cursor position_of(const Cursor& item) { return item["gridPos"].or_else(item["spec"]); }

int width_in_columns(std::optional<double> width) {
  return static_cast<int>(std::clamp(width.value_or(12), 1.0, 24.0));
}

/// From top to bottom, then from left to right. What has no position stays behind the item before it.
std::vector<Cursor> in_reading_order(const Cursor& list) {
  const std::vector<Cursor> items = list.items();
  std::vector<std::pair<double, double>> places;
  for (const Cursor& item : items) {
    const std::optional<double> y = number_in(position_of(item)["y"]);
    if (y || places.empty())
      places.emplace_back(y.value_or(0), number_in(position_of(item)["x"]).value_or(0));
    else
      places.push_back(places.back());
  }
  std::vector<Cursor> sorted;
  for (const std::size_t i :
       stable_order(items.size(), [&](std::size_t a, std::size_t b) { return places[a] < places[b]; }))
    sorted.push_back(items[i]);
  return sorted;
}

/// Grafana once saved the copies of what repeats, too.
bool is_saved_copy(const Cursor& item) { return item["repeatPanelId"] || item["repeatRowId"]; }

/// Finds the panels of all three layouts in reading order, and the variables.
class LayoutReader {
 public:
  explicit LayoutReader(const Cursor& body) : elements_(body["elements"]) {
    variables = body["templating"]["list"].or_else(body["variables"]).items();
    read_grid(body["panels"], {});
    for (const Cursor& row : body["rows"].items()) read_legacy_row(row);
    read_layout(body["layout"], {});
  }

  std::vector<std::pair<Cursor, Placement>> panels;
  std::vector<Cursor> variables;

 private:
  void add(const Cursor& panel, Placement placement) {
    if (panels.size() == kMaxPanels)
      throw FileError(fmt::format("found more than {} panels, expected fewer; split the dashboard", kMaxPanels));
    panels.emplace_back(panel, std::move(placement));
  }

  void read_grid(const Cursor& list, Placement placement) {
    for (const Cursor& panel : in_reading_order(list)) {
      if (is_saved_copy(panel)) continue;
      if (panel["type"].text() == "row") {
        placement = {.row = label_of(panel["title"]), .row_repeat = label_of(panel["repeat"])};
        read_grid(panel["panels"], placement);  // A collapsed row holds its panels.
        continue;
      }
      const std::optional<double> span = number_in(panel["span"]);  // Of 12 columns.
      const std::optional<double> width = number_in(panel["gridPos"]["w"]);
      placement.width = width_in_columns(span && !width ? 2 * *span : width);
      placement.repeat = label_of(panel["repeat"]);
      add(panel, placement);
    }
  }

  void read_legacy_row(const Cursor& row) {
    if (is_saved_copy(row)) return;
    const bool titled = row["showTitle"].is("true") || row["collapse"].is("true");
    read_grid(row["panels"], {.row = titled ? label_of(row["title"]) : "", .row_repeat = label_of(row["repeat"])});
  }

  /// Schema V2: grids in rows and tabs, nested at will.
  void read_layout(const Cursor& layout, const Placement& outer) {
    const Cursor spec = layout["spec"];
    for (const Cursor& item : in_reading_order(spec["items"].or_else(spec["rows"]).or_else(spec["tabs"]))) {
      const Cursor part = item["spec"];
      Placement placement = outer;
      placement.conditional = outer.conditional || !part["conditionalRendering"]["spec"]["items"].items().empty();
      if (part["element"]) {
        const double columns = std::max(number_in(spec["maxColumnCount"]).value_or(3), 1.0);
        placement.width = width_in_columns(number_in(part["width"]).value_or(24 / columns));
        placement.repeat = label_of(part["repeat"]["value"]);
        add(elements_[part["element"]["name"].text()], placement);
        continue;
      }
      if (!part["hideHeader"].is("true") && !label_of(part["title"]).empty())
        placement.row = short_label((outer.row.empty() ? "" : outer.row + " / ") + label_of(part["title"]));
      if (part["repeat"]) placement.row_repeat = label_of(part["repeat"]["value"]);
      for (const Cursor& variable : part["variables"].items()) variables.push_back(variable);
      read_layout(part["layout"], placement);
    }
  }

  Cursor elements_;
};

Dashboard read_dashboard(const Cursor& root) {
  const Cursor body = unwrapped(root);
  if (!body)
    throw FileError(
        "found JSON without a list of \"panels\", expected a Grafana dashboard; in Grafana, export it as JSON");
  Dashboard dashboard{.title = label_of(body["title"])};
  for (const Cursor& line : body["notDrawn"].items()) dashboard.not_drawn.push_back(label_of(line));
  const LayoutReader layout(body);
  const Cursor inputs = body["__inputs"].or_else(root["__inputs"]);
  const DataSources sources = read_data_sources(inputs, layout.variables);
  for (const auto& [panel, placement] : layout.panels) {
    // An export for other Grafanas brings its library panels along.
    const Cursor shared = body["__elements"][panel["libraryPanel"]["uid"].text()]["model"];
    read_panel(shared.or_else(panel), placement, sources, dashboard);
  }
  read_variables(inputs, layout.variables, sources, dashboard);
  for (const Cursor& entry : body["annotations"]["list"].or_else(body["annotations"]).items()) {
    const Cursor annotation = entry["spec"].or_else(entry);
    if (annotation["enable"].is("true") && annotation["builtIn"].text() != "1" && !annotation["builtIn"].is("true"))
      dashboard.not_drawn.push_back("annotation " + in_quotes(label_of(annotation["name"])) +
                                    ": annotations are not drawn");
  }
  for (std::string& line : dashboard.not_drawn) line = short_label(line);
  return dashboard;
}

}  // namespace

rules::OrFileError<Dashboard> parse_dashboard(std::string_view json) try {
  return read_dashboard(Document::json(json, kDashboardLimits).roots().front());
} catch (const FileError& error) {
  return error;
}

bool is_dashboard(std::string_view text) {
  if (!trimmed(text).starts_with('{')) return false;
  const auto has = [&](std::string_view key) {
    return text.substr(0, kMaxDashboardBytes).find(key) != std::string_view::npos;
  };
  if (!has("\"panels\"") && !has("\"vizConfig\"")) return false;
  if (const Document parsed = Document::json(text, kDashboardLimits); !parsed.error) {
    const Cursor root = parsed.roots().front();
    return !root["nodes"] && unwrapped(root);
  }
  // A scenario may have panels too, and a dashboard inside a string, where these keys would end with a backslash.
  return !has("\"role\"") &&
         (has("\"targets\"") || has("\"gridPos\"") || has("\"schemaVersion\"") || has("\"vizConfig\""));
}

}  // namespace netsplit::promql::dashboards
