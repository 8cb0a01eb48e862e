#pragma once
#include "core/protocols/importer.h"

namespace netsplit::prometheus {

/// Gives a Grafana dashboard to a scenario's Prometheus, and adds monitoring if there is none. Only what is drawn is kept.
extern const Importer kDashboardImporter;
extern const FileOption kDashboardFileOption;

}  // namespace netsplit::prometheus
