#pragma once
#include "core/contracts/metrics.h"

// What this family exposes to a monitoring system: see prometheus/metrics.md.
namespace netsplit::cache {

extern const metrics::Exporter kRedisExporter;  ///< redis_exporter

}  // namespace netsplit::cache
