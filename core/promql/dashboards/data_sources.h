#pragma once
#include <functional>
#include <map>
#include <string>

#include "core/promql/dashboards/field.h"

namespace netsplit::promql::dashboards {

/// Tells the data sources of a dashboard that answer PromQL from the others.
class DataSources {
 public:
  /// Notes the plugin that an input or a variable stands for.
  void declare(std::string_view name, std::string plugin) { plugins_[std::string(name)] = std::move(plugin); }
  /// The plugin that a `datasource` field refers to, such as "loki". Empty if the file does not say.
  std::string plugin_of(const Cursor& reference) const;
  /// Whether the plugin answers PromQL. One that the file does not name is taken to.
  static bool answers_promql(std::string_view plugin);

 private:
  std::map<std::string, std::string, std::less<>> plugins_;
};

/// The plugin of a query in schema V2.
std::string plugin_of_resource(const Cursor& query);

}  // namespace netsplit::promql::dashboards
