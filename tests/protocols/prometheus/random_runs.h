#pragma once
#include <fmt/format.h>

#include <string>
#include <string_view>

#include "tests/protocols/random_runs.h"

namespace netsplit::prometheus {

/// Two services and their Prometheus, which crash, pause and are slow, in a network that loses and repeats messages.
inline std::string random_run(Rng& rng, std::string_view mutation) {
  static constexpr std::string_view kNodes[] = {"api1", "api2", "prometheus"};
  const std::uint64_t seed = rng.below(1'000'000);
  const std::uint64_t interval = 100 + rng.below(400);
  const std::uint64_t timeout = 50 + rng.below(400);
  const std::string faults = random_faults(rng, kNodes, 6, 6000);
  const std::string broken = mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation);
  return fmt::format(
      R"({{"version": 1, {0}"seed": {1}, "until": "8s", "nodes": [
        {{"name": "users", "role": "service.client"}}, {{"name": "api1..api2", "role": "service"}},
        {{"name": "prometheus", "role": "prometheus.server", "config": {{"scrape_interval": "{2}ms", "evaluation_interval": "{2}ms",
          "scrape_timeout": "{3}ms", "rules": "groups: [{{name: a, rules: [{{alert: Down, expr: up == 0, for: 1s}}]}}]"}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "30ms"]}}, "loss": 0.02, "duplicate": 0.05}}}}, "faults": [{4}]}})",
      broken, seed, interval, timeout, faults);
}

}  // namespace netsplit::prometheus
