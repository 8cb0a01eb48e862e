#include "core/protocols/prometheus/dashboard_importer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/promql/dashboards/dashboard.h"
#include "core/protocols/family.h"
#include "core/protocols/parts/monitoring/monitoring_import.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"

namespace netsplit::prometheus {
namespace {

namespace dashboards = promql::dashboards;

/// Adds monitoring if there is none, and sets the option of the first Prometheus.
void store_dashboard(const std::string& reduced, Imported& into) {
  if (const auto error = ensure_monitoring(into)) refuse(error->path, error->message);
  const std::vector<std::string> servers = into.entries_with("prometheus.server");
  if (servers.empty()) refuse("/nodes", "found no Prometheus, expected one to show the dashboard");
  if (reduced.size() > kLongestText || !into.set(servers.front() + "/config/dashboard", reduced))
    refuse("", fmt::format("found {} bytes of panels, expected at most {}; remove some panels", reduced.size(),
                           kLongestText));
}

void add_dashboard_file(std::string_view file, Imported& into) {
  const auto parsed = dashboards::parse_dashboard(file);
  if (const auto* error = std::get_if<promql::rules::FileError>(&parsed)) throw Refusal{error->with_line()};
  const auto& dashboard = std::get<dashboards::Dashboard>(parsed);
  if (dashboard.panels.empty())
    refuse("", fmt::format("found no panel that can be drawn, expected one with PromQL{}",
                           dashboard.not_drawn.empty() ? "" : "; " + dashboard.not_drawn.front()));
  store_dashboard(dashboards::reduced_json(dashboard), into);
  into.taken.push_back(fmt::format("dashboard {}: {} panel{}", in_quotes(dashboard.title), dashboard.panels.size(),
                                   dashboard.panels.size() == 1 ? "" : "s"));
}

std::optional<ImportError> add_dashboard_files(std::span<const UserFile> files, Imported& into) {
  if (files.size() > 1) return ImportError{1, {"", "found a second dashboard, expected one; open them one by one"}};
  return add_each(files, into, &add_dashboard_file);
}

void note_not_drawn(std::string_view json, IgnoredInput& ignored) {
  const auto parsed = dashboards::parse_dashboard(json);
  if (const auto* error = std::get_if<promql::rules::FileError>(&parsed)) {
    ignored.warnings.push_back("the dashboard cannot be read: " + error->message);
    ignored.lines.push_back(ignored.warnings.back());
    return;
  }
  const auto& dashboard = std::get<dashboards::Dashboard>(parsed);
  ignored.lines.insert(ignored.lines.end(), dashboard.not_drawn.begin(), dashboard.not_drawn.end());
  for (const dashboards::Panel& panel : dashboard.panels)
    if (!panel.not_drawn.empty())
      ignored.lines.push_back(fmt::format("in panel {}: {}", in_quotes(panel.title), fmt::join(panel.not_drawn, "; ")));
}

IgnoredInput ignored_in_dashboards(const Datum&, std::span<const Role> roles) {
  IgnoredInput ignored;
  for (const Family* family : families())
    for (const Role& role : roles)
      if (StoreView view; family->metrics_store && family->metrics_store->view(role, view) && !view.dashboard.empty())
        note_not_drawn(view.dashboard, ignored);
  ignored.json = Datum::list(ignored.lines);
  ignored.not_modelled = ignored.lines.size() - ignored.warnings.size();
  return ignored;
}

}  // namespace

constexpr FileOption kDashboardFileOption{
    .name = "dashboard",
    .form = FileOption::Form::documents,
    .shared = told_as("your dashboards, with their titles, variables and the strings of their queries"),
    .ignored = &ignored_in_dashboards,
};

constinit const Importer kDashboardImporter{
    .name = kDashboardFileOption.name,
    .help = "A Grafana dashboard in JSON; adds monitoring to a scenario that has none",
    .option = &kDashboardFileOption,
    .scenario = "services/store_outage",
    .needs = "nodes",
    .recognise =
        [](std::string_view file) {
          return dashboards::is_dashboard(file) ? Importer::Match::certain : Importer::Match::no;
        },
    .accepts = [](const Datum&) { return true; },
    .add = &add_dashboard_files,
    .title = told_as("A new run with your dashboard"),
    .title_unchanged = told_as("Nothing in this dashboard can be drawn"),
    .ignored_heading = told_as("Not drawn in the dashboard"),
    .ignored_field = "not_drawn_in_dashboard",
};

}  // namespace netsplit::prometheus
