#pragma once
#include <fmt/format.h>

#include <string>
#include <string_view>

#include "tests/protocols/random_runs.h"

namespace netsplit::alertmanager {

/// Three servers that get most alerts and some silences, with crashes, pauses, a cut and a lossy network.
inline std::string random_run(Rng& rng, std::string_view mutation) {
  static constexpr std::string_view kNodes[] = {"am1", "am2", "am3", "oncall"};
  const std::uint64_t seed = rng.below(1'000'000);
  const std::uint64_t cut = rng.below(60);
  std::string faults = random_faults(rng, kNodes, 4, 60'000);
  faults += fmt::format(R"({}{{"at": "{}s", "do": "cut", "from": "am1", "to": ["am2", "am3"], "for": "15s"}})",
                        faults.empty() ? "" : ",", cut);
  for (int i = 0; i < 10; ++i) {
    const std::uint64_t at = rng.below(60'000);
    const std::uint64_t level = rng.below(3);
    const std::uint64_t lasts = 1 + rng.below(30);
    const std::string request =
        i < 2 ? fmt::format(R"("silence": {{"matchers": "level={}", "duration": "{}s"}})", level, lasts)
              : fmt::format(R"("add_alert": {{"labels": "alertname='A{}',level='{}'", "duration": "{}s"}})", i % 2,
                            level, lasts);
    for (int server = 1; server <= 3; ++server)
      if (rng.below(4) > 0)
        faults +=
            fmt::format(R"(,{{"at": "{}ms", "do": "tell", "node": "am{}", "request": {{{}}}}})", at, server, request);
  }
  const std::string broken = mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation);
  return fmt::format(
      R"({{"version": 1, {}"seed": {}, "until": "90s", "nodes": [
        {{"name": "am1..am3", "role": "alertmanager.server", "config": {{"peer_timeout": "2s", "alertmanager": [
          "route: {{receiver: r, group_by: [alertname], group_wait: 3s, group_interval: 4s, repeat_interval: 20s}}",
          "receivers: [{{name: r, webhook_configs: [{{}}]}}]",
          "inhibit_rules: [{{source_matchers: [level=2], target_matchers: [level=1]}}]"]}}}},
        {{"name": "oncall", "role": "alertmanager.pager"}}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "30ms"]}}, "loss": 0.1, "duplicate": 0.05}}}}, "faults": [{}]}})",
      broken, seed, faults);
}

}  // namespace netsplit::alertmanager
