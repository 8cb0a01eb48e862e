#pragma once
#include "core/promql/dashboards/dashboard.h"
#include "core/promql/dashboards/data_sources.h"

namespace netsplit::promql::dashboards {

/// Declares the data sources among `__inputs` and the variables, of either schema.
DataSources read_data_sources(const Cursor& inputs, std::span<const Cursor> variables);

/// Adds the variables that the dashboard's panels use, and names the others: their values may be secrets. May refuse
/// (core/text/refusal.h).
void read_variables(const Cursor& inputs, std::span<const Cursor> variables, const DataSources& sources,
                    Dashboard& into);

}  // namespace netsplit::promql::dashboards
