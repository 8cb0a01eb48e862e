#pragma once
#include <string>

#include "core/promql/dashboards/dashboard.h"
#include "core/promql/dashboards/data_sources.h"

namespace netsplit::promql::dashboards {

/// What the layout says about a panel.
struct Placement {
  std::string row = {};
  std::string row_repeat = {};
  std::string repeat = {};
  int width = 12;
  bool conditional = false;  ///< Grafana shows it only under a condition.
};

/// Adds a classic panel or an element of schema V2 to the dashboard, or a line that says why not. May refuse
/// (core/text/refusal.h).
void read_panel(const Cursor& json, const Placement& placement, const DataSources& sources, Dashboard& into);

}  // namespace netsplit::promql::dashboards
