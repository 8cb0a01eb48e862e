#pragma once
#include "core/contracts/metrics.h"

// What this family exposes to a monitoring system: see prometheus/metrics.md.
namespace netsplit::raft {

extern const metrics::Exporter kServerMetrics;  ///< A server, under etcd's names

}  // namespace netsplit::raft
