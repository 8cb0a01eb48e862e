#pragma once
#include <string_view>

#include "core/promql/dashboards/dashboard.h"
#include "core/promql/dashboards/field.h"

namespace netsplit::promql::dashboards {

/// Reads a panel's unit, range, thresholds, reducer and stacking. `style` has `fieldConfig` and `options`, or the fields that
/// the old panel types had in their place. REQUIRES: the panel's kind is set.
void read_style(const Cursor& style, std::string_view type, Panel& panel);

}  // namespace netsplit::promql::dashboards
