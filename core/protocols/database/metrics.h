#pragma once
#include "core/contracts/metrics.h"

// What this family exposes to a monitoring system: see prometheus/metrics.md.
namespace netsplit::database {

extern const metrics::Exporter kPoolMetrics;  ///< Connection pools, under OpenTelemetry's names

}  // namespace netsplit::database
