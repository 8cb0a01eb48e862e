#pragma once
#include <fmt/format.h>

#include <string>
#include <string_view>

#include "tests/protocols/random_runs.h"

namespace netsplit::datadog {

/// Two services, an agent and a backend. All may crash, pause or be slow, and messages are lost or sent twice.
inline std::string random_run(Rng& rng, std::string_view mutation) {
  static constexpr std::string_view kNodes[] = {"api1", "api2", "agent", "datadog"};
  static constexpr std::string_view kSampleRates[] = {"1", "0.5", "0.3"};
  const std::uint64_t seed = rng.below(1'000'000);
  const std::string_view sample_rate = kSampleRates[rng.below(std::size(kSampleRates))];
  const std::string faults = random_faults(rng, kNodes, 4, 80'000);
  const std::string broken = mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation);
  return fmt::format(
      R"({{"version": 1, {}"seed": {}, "until": "100s", "defaults": {{"disk": {{"sync": "200ms"}}}}, "nodes": [
        {{"name": "users", "role": "service.client", "config": {{"servers": "api1..api2", "rate": 3}}}},
        {{"name": "api1..api2", "role": "service", "config": {{"errors": 0.05, "steps": [{{"time": {{"exponential": {{"mean": "20ms"}}}}}}]}}}},
        {{"name": "agent", "role": "datadog.agent", "config": {{"sample_rate": {}, "retry_queue": 2, "receive_buffer": 20}}}},
        {{"name": "datadog", "role": "datadog.backend", "config": {{"monitors": [
          {{"name": "Slow", "query": "p95(last_1m):p95:http.server.duration{{*}} by {{host}} > 0.06"}}]}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "30ms"]}}, "loss": 0.05, "duplicate": 0.05}}}}, "faults": [{}]}})",
      broken, seed, sample_rate, faults);
}

}  // namespace netsplit::datadog
