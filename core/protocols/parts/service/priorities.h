#pragma once
#include <cstdint>
#include <span>

// How calls are shared among priority levels, as Envoy does it ("Priority levels" and "Panic threshold" in its architecture
// overview, and LoadBalancerBase). All of it is in whole percent and rounds down, as there.
// Simplified: no server is "degraded", and health counts servers, not their weights.
namespace netsplit::service {

struct PriorityLevel {
  std::int64_t servers = 0;
  std::int64_t healthy = 0;
  std::int64_t load = 0;  ///< Its percentage of the calls.
  bool panic = false;     ///< Its calls go to all its servers, healthy or not.
};

/// Sets `load` and `panic` from `servers` and `healthy`. The loads add up to 100. The factor and the threshold are percentages.
/// REQUIRES: there is a level, and the factor is at least 100.
void share_load(std::span<PriorityLevel> levels, std::int64_t overprovisioning_factor, std::int64_t panic_threshold);

/// The level that gets a call which has drawn `lot`. REQUIRES: lot < 100.
std::size_t level_for(std::span<const PriorityLevel> levels, std::uint64_t lot);

}  // namespace netsplit::service
