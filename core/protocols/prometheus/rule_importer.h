#pragma once
#include "core/protocols/importer.h"

namespace netsplit::prometheus {

/// Puts rule files, PrometheusRule objects and prometheus.yml into every Prometheus of a scenario, and adds one if there is none.
extern const Importer kRuleImporter;
extern const FileOption kRuleFileOption;

}  // namespace netsplit::prometheus
