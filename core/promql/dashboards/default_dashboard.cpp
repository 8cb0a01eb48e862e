#include <fmt/format.h>

#include <algorithm>

#include "core/promql/dashboards/dashboard.h"
#include "core/promql/format.h"

namespace netsplit::promql::dashboards {
namespace {

/// How one convention names the requests of one side.
struct RequestConvention {
  std::string_view row;
  std::string_view counter;
  std::string_view buckets;
  std::string_view failed;  ///< A matcher.
};
constexpr RequestConvention kRequestConventions[] = {
    {"What clients see", "http_client_request_duration_seconds_count", "http_client_request_duration_seconds_bucket",
     R"(error_type!="")"},
    {"What servers see", "http_server_request_duration_seconds_count", "http_server_request_duration_seconds_bucket",
     R"(error_type!="")"},
    {"What servers see", "http_requests_total", "http_request_duration_seconds_bucket", R"(code=~"5..")"},
    {"What clients of stores see", "db_client_operation_duration_seconds_count",
     "db_client_operation_duration_seconds_bucket", R"(error_type!="")"},
};

/// A panel that is shown if its metric exists. In the query, `{}` is that metric.
struct UsualPanel {
  std::string_view metric;
  std::string_view title;
  std::string_view query;
  std::string_view legend;
};
constexpr UsualPanel kUsualPanels[] = {
    {"kube_deployment_status_replicas_available", "Available replicas", "sum by (deployment) ({})", "{{deployment}}"},
    {"kube_pod_status_phase", "Pods by phase", "sum by (phase) ({})", "{{phase}}"},
    {"kube_pod_container_status_restarts_total", "Container restarts", "sum by (container) ({})", "{{container}}"},
    {"kafka_consumergroup_lag", "Consumer lag", "sum by (consumergroup, topic) ({})", "{{consumergroup}} {{topic}}"},
    {"db_client_connection_count", "Connections in pools", "sum by (job, db_client_connection_state) ({})",
     "{{job}} {{db_client_connection_state}}"},
    {"db_client_connection_pending_requests", "Waiting for a connection", "sum by (job) ({})", "{{job}}"},
    {"pg_stat_activity_count", "Database connections", "sum by (instance, state) ({})", "{{instance}} {{state}}"},
    {"mysql_global_status_threads_connected", "Database connections", "sum by (instance) ({})", "{{instance}}"},
};

Panel curves_panel(std::string_view row, std::string_view title, std::string_view unit, std::vector<Target> targets) {
  return {.title = std::string(title),
          .row = std::string(row),
          .width = 8,
          .targets = std::move(targets),
          .unit = std::string(unit),
          .min = 0};
}

void add_request_panels(const RequestConvention& names, bool has_buckets, std::vector<Panel>& panels) {
  const std::string all = fmt::format("sum by (job) (rate({}[$__rate_interval]))", names.counter);
  const std::string failed =
      fmt::format("sum by (job) (rate({}{{{}}}[$__rate_interval]))", names.counter, names.failed);
  panels.push_back(curves_panel(names.row, "Rate", "reqps", {{all, "{{job}}"}}));
  // Errors have no series until the first one happens.
  panels.push_back(curves_panel(names.row, "Errors", "percentunit",
                                {{fmt::format("({0} or 0 * {1}) / {1}", failed, all), "{{job}}"}}));
  if (!has_buckets) return;
  std::vector<Target> quantiles;
  for (const int percent : {50, 95})
    quantiles.push_back(
        {fmt::format("histogram_quantile(0.{}, sum by (job, le) (rate({}[$__rate_interval])))", percent, names.buckets),
         "{{job}} p" + std::to_string(percent)});
  panels.push_back(curves_panel(names.row, "Duration", "s", std::move(quantiles)));
}

}  // namespace

Dashboard default_dashboard(std::span<const std::string> metrics) {
  const auto has = [&](std::string_view metric) { return std::binary_search(metrics.begin(), metrics.end(), metric); };
  Dashboard dashboard{.title = "Rate, errors and duration"};
  std::vector<Panel>& panels = dashboard.panels;
  for (const RequestConvention& names : kRequestConventions)
    if (has(names.counter)) add_request_panels(names, has(names.buckets), panels);
  if (has("up")) {
    panels.push_back(curves_panel("Monitoring", "Targets up", "percentunit", {{"avg by (job) (up)", "{{job}}"}}));
    panels.back().width = 12;
    panels.push_back(curves_panel("Monitoring", "Firing alerts", "",
                                  {{R"(count by (alertname) (ALERTS{alertstate="firing"}))", "{{alertname}}"}}));
    panels.back().width = 12;
  }
  for (const UsualPanel& usual : kUsualPanels) {
    if (!has(usual.metric)) continue;
    std::string query(usual.query);
    query.replace(query.find("{}"), 2, usual.metric);
    panels.push_back(curves_panel("Infrastructure", usual.title, "", {{query, std::string(usual.legend)}}));
  }
  if (!panels.empty()) return dashboard;
  // No known convention: the first metrics as they are.
  dashboard.title = "Metrics";
  for (const std::string& metric : metrics.first(std::min<std::size_t>(metrics.size(), 9)))
    panels.push_back(curves_panel("", metric, "", {{"{__name__=" + go_quoted(metric) + "}"}}));
  return dashboard;
}

}  // namespace netsplit::promql::dashboards
