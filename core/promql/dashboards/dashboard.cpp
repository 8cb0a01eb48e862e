#include "core/promql/dashboards/dashboard.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/sort_stably.h"
#include "core/promql/dashboards/panel_reader.h"
#include "core/promql/dashboards/variable_reader.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"

namespace netsplit::promql::dashboards {
namespace {

constexpr JsonLimits kDashboardLimits{.text = kMaxDashboardBytes, .values = 400'000};

/// The dashboard itself, also inside an answer of Grafana's API or a resource. Missing if there is none.
Field unwrapped(const Field& root) {
  for (const Field& body : {root, root["dashboard"], root["spec"], root["dashboard"]["spec"]})
    if (body["panels"].is(Json::Kind::array) || body["rows"].is(Json::Kind::array) ||
        (body["elements"].is(Json::Kind::object) && body["layout"].exists()))
      return body;
  return {};
}

Field position_of(const Field& item) { return item["gridPos"].or_else(item["spec"]); }

int width_in_columns(std::optional<double> width) {
  return static_cast<int>(std::clamp(width.value_or(12), 1.0, 24.0));
}

/// From top to bottom, then from left to right. What has no position stays behind the item before it.
std::vector<Field> in_reading_order(const Field& list) {
  const std::vector<Field> items = list.items();
  std::vector<std::pair<double, double>> places;
  for (const Field& item : items) {
    const std::optional<double> y = position_of(item)["y"].number();
    if (y || places.empty())
      places.emplace_back(y.value_or(0), position_of(item)["x"].number().value_or(0));
    else
      places.push_back(places.back());
  }
  std::vector<Field> sorted;
  for (const std::size_t i :
       stable_order(items.size(), [&](std::size_t a, std::size_t b) { return places[a] < places[b]; }))
    sorted.push_back(items[i]);
  return sorted;
}

/// Grafana once saved the copies of what repeats, too.
bool is_saved_copy(const Field& item) { return item["repeatPanelId"].exists() || item["repeatRowId"].exists(); }

/// Finds the panels of all three layouts in reading order, and the variables.
class LayoutReader {
 public:
  explicit LayoutReader(const Field& body) : elements_(body["elements"]) {
    variables = body["templating"]["list"].or_else(body["variables"]).items();
    read_grid(body["panels"], {});
    for (const Field& row : body["rows"].items()) read_legacy_row(row);
    read_layout(body["layout"], {});
  }

  std::vector<std::pair<Field, Placement>> panels;
  std::vector<Field> variables;

 private:
  void add(const Field& panel, Placement placement) {
    if (panels.size() == kMaxPanels)
      refuse("", fmt::format("found more than {} panels, expected fewer; split the dashboard", kMaxPanels));
    panels.emplace_back(panel, std::move(placement));
  }

  void read_grid(const Field& list, Placement placement) {
    for (const Field& panel : in_reading_order(list)) {
      if (is_saved_copy(panel)) continue;
      if (panel["type"].text() == "row") {
        placement = {.row = panel["title"].label(), .row_repeat = panel["repeat"].label()};
        read_grid(panel["panels"], placement);  // A collapsed row holds its panels.
        continue;
      }
      const std::optional<double> span = panel["span"].number();  // Of 12 columns.
      const std::optional<double> width = panel["gridPos"]["w"].number();
      placement.width = width_in_columns(span && !width ? 2 * *span : width);
      placement.repeat = panel["repeat"].label();
      add(panel, placement);
    }
  }

  void read_legacy_row(const Field& row) {
    if (is_saved_copy(row)) return;
    const bool titled = row["showTitle"].is_true() || row["collapse"].is_true();
    read_grid(row["panels"], {.row = titled ? row["title"].label() : "", .row_repeat = row["repeat"].label()});
  }

  /// Schema V2: grids in rows and tabs, nested at will.
  void read_layout(const Field& layout, const Placement& outer) {
    const Field spec = layout["spec"];
    for (const Field& item : in_reading_order(spec["items"].or_else(spec["rows"]).or_else(spec["tabs"]))) {
      const Field part = item["spec"];
      Placement placement = outer;
      placement.conditional = outer.conditional || !part["conditionalRendering"]["spec"]["items"].items().empty();
      if (part["element"].exists()) {
        const double columns = std::max(spec["maxColumnCount"].number().value_or(3), 1.0);
        placement.width = width_in_columns(part["width"].number().value_or(24 / columns));
        placement.repeat = part["repeat"]["value"].label();
        add(elements_[part["element"]["name"].text()], placement);
        continue;
      }
      if (!part["hideHeader"].is_true() && !part["title"].label().empty())
        placement.row = short_label((outer.row.empty() ? "" : outer.row + " / ") + part["title"].label());
      if (part["repeat"].exists()) placement.row_repeat = part["repeat"]["value"].label();
      for (const Field& variable : part["variables"].items()) variables.push_back(variable);
      read_layout(part["layout"], placement);
    }
  }

  Field elements_;
};

Dashboard read_dashboard(const Field& root) {
  const Field body = unwrapped(root);
  if (!body.exists())
    refuse("", "found JSON without a list of \"panels\", expected a Grafana dashboard; in Grafana, export it as JSON");
  Dashboard dashboard{.title = body["title"].label()};
  for (const Field& line : body["notDrawn"].items()) dashboard.not_drawn.push_back(line.label());
  const LayoutReader layout(body);
  const Field inputs = body["__inputs"].or_else(root["__inputs"]);
  const DataSources sources = read_data_sources(inputs, layout.variables);
  for (const auto& [panel, placement] : layout.panels) {
    // An export for other Grafanas brings its library panels along.
    const Field shared = body["__elements"][panel["libraryPanel"]["uid"].text()]["model"];
    read_panel(shared.or_else(panel), placement, sources, dashboard);
  }
  read_variables(inputs, layout.variables, sources, dashboard);
  for (const Field& entry : body["annotations"]["list"].or_else(body["annotations"]).items()) {
    const Field annotation = entry["spec"].or_else(entry);
    if (annotation["enable"].is_true() && annotation["builtIn"].text() != "1" && !annotation["builtIn"].is_true())
      dashboard.not_drawn.push_back("annotation " + in_quotes(annotation["name"].label()) +
                                    ": annotations are not drawn");
  }
  for (std::string& line : dashboard.not_drawn) line = short_label(line);
  return dashboard;
}

}  // namespace

rules::OrFileError<Dashboard> parse_dashboard(std::string_view json) {
  const auto refused = [](const InputError& error) {
    return rules::FileError{error.path.empty() ? error.message : error.line(), {}};
  };
  const Expected<JsonTree> tree = JsonTree::parse(json, kDashboardLimits);
  if (const auto* error = std::get_if<InputError>(&tree)) return refused(*error);
  try {
    return read_dashboard(Field(std::get<JsonTree>(tree).root()));
  } catch (const Refusal& refusal) {
    return refused(refusal.error);
  }
}

bool is_dashboard(std::string_view text) {
  if (!without_padding(text).starts_with('{')) return false;
  const auto has = [&](std::string_view key) {
    return text.substr(0, kMaxDashboardBytes).find(key) != std::string_view::npos;
  };
  if (!has("\"panels\"") && !has("\"vizConfig\"")) return false;
  const Expected<JsonTree> tree = JsonTree::parse(text, kDashboardLimits);
  if (const auto* parsed = std::get_if<JsonTree>(&tree)) {
    const Field root(parsed->root());
    return !root["nodes"].exists() && unwrapped(root).exists();
  }
  // A scenario may have panels too, and a dashboard inside a string, where these keys would end with a backslash.
  return !has("\"role\"") &&
         (has("\"targets\"") || has("\"gridPos\"") || has("\"schemaVersion\"") || has("\"vizConfig\""));
}

}  // namespace netsplit::promql::dashboards
