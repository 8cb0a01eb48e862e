#include "core/promql/dashboards/data_sources.h"

#include "core/base/ascii.h"
#include "core/promql/dashboards/variables.h"

namespace netsplit::promql::dashboards {

std::string DataSources::plugin_of(const Cursor& reference) const {
  const std::string_view name = reference["uid"].or_else(reference).text();
  if (name == "-- Mixed --") return {};
  if (name == "__expr__" || name == "-100") return "__expr__";
  if (name == "-- Dashboard --") return "dashboard";
  if (name == "-- Grafana --" || name == "grafana") return "grafana";
  if (const auto used = reference_at(name, 0))
    if (const auto declared = plugins_.find(used->name); declared != plugins_.end()) return declared->second;
  std::string type = label_of(reference["type"]);
  if (!type.empty() && type != "datasource" && !type.starts_with('$')) return type;
  // Old files have only the name that somebody gave it. LogQL is the one other language that is written into `expr`.
  return lower_case(name).find("loki") == std::string::npos ? "" : "loki";
}

bool DataSources::answers_promql(std::string_view plugin) {
  const std::string name = lower_case(plugin);
  for (const char* part : {"prom", "mimir", "thanos", "victoriametrics-metrics", "victoriametrics-datasource"})
    if (name.find(part) != std::string::npos) return true;
  return name.empty();
}

std::string plugin_of_resource(const Cursor& query) {
  const std::string plugin = label_of(query["group"].or_else(query["kind"]));
  return plugin == "DataQuery" ? "" : plugin;
}

}  // namespace netsplit::promql::dashboards
