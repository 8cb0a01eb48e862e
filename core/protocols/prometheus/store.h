#pragma once
#include "core/contracts/metrics.h"
#include "core/protocols/parts/monitoring/monitoring.h"

namespace netsplit::prometheus {

extern const MetricsStore kMetricsStore;
/// A server's metrics about itself.
extern const metrics::Exporter kOwnExporter;

/// MetricsStore::add_to: a server with two usual alerts, an Alertmanager, and somebody on call.
std::optional<InputError> add_monitoring(Imported& into);

}  // namespace netsplit::prometheus
