#pragma once
#include "core/contracts/metrics.h"

// What this family exposes to a monitoring system: see prometheus/metrics.md.
namespace netsplit::queue {

extern const metrics::Exporter kQueueMetrics;  ///< The queue, under RabbitMQ's names

}  // namespace netsplit::queue
