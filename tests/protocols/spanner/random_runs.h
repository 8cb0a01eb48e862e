#pragma once
#include <fmt/format.h>

#include <string>
#include <string_view>

#include "tests/protocols/random_runs.h"

namespace netsplit::spanner {

/// Cuts, hand-overs and moves of directories in the first four seconds, and clocks that are wrong by less than epsilon.
inline std::string random_upsets(Rng& rng) {
  std::string all;
  for (std::uint64_t i = 2 + rng.below(8); i-- > 0;) {
    const std::uint64_t at = rng.below(4000);
    const std::uint64_t server = 1 + rng.below(5);
    const std::uint64_t lasts = 1 + rng.below(900);
    const std::uint64_t key = rng.below(6);
    const std::string what[] = {
        fmt::format(R"("do": "cut", "from": "s{}", "for": "{}ms")", server, lasts),
        fmt::format(R"("do": "cut", "from": "s{}", "to": "s{}", "one_way": true, "for": "{}ms")", server,
                    server % 5 + 1, lasts),
        fmt::format(R"("do": "step_clock", "node": "s{}", "by": "{}us")", server, lasts % 2 ? 90 : -90),
        fmt::format(R"("do": "tell", "node": "s{}", "request": {{"hand_over": {{"for": "{}ms"}}}})", server, lasts),
        fmt::format(R"("do": "tell", "node": "s{}", "request": {{"move_directory": {{"key": "k000{}", "to": "far"}}}})",
                    server, key),
        fmt::format(R"("do": "tell", "node": "s{}", "request": {{"move_directory": {{"key": "k000{}"}}}})", server,
                    key),
    };
    all += fmt::format(R"({}{{"at": "{}ms", {}}})", all.empty() ? "" : ",", at, what[rng.below(std::size(what))]);
  }
  return all;
}

/// Five servers with four groups, in a network that loses and repeats messages. All faults are over after 5 s. The client `late`
/// comes after that.
inline std::string random_run(Rng& rng, std::string_view mutation) {
  static constexpr std::string_view kNodes[] = {"s1", "s2", "s3", "s4", "s5"};
  static constexpr std::string_view kWorkloads[] = {"transfers", "on_call", "cart", "lists", "orders"};
  const std::uint64_t seed = rng.below(1'000'000);
  const std::string_view workload = kWorkloads[rng.below(std::size(kWorkloads))];
  const std::uint64_t sync = rng.below(4);
  const std::uint64_t latency = 1 + rng.below(8);
  const std::uint64_t staleness = rng.below(4) == 0 ? 1 + rng.below(300) : 0;
  const std::uint64_t loss = rng.below(4);
  const std::uint64_t patience = 150 + rng.below(600);
  const std::uint64_t drift = rng.below(10'000);
  const std::string faults = random_faults(rng, kNodes, 6, 4000);
  const std::string upsets = random_upsets(rng);
  return fmt::format(
      R"({{"version": 1, {}"seed": {}, "until": "9s", "defaults": {{"disk": {{"sync": "{}ms"}}}}, "nodes": [
        {{"name": "s1..s5", "role": "spanner.server", "config": {{"members": "s1..s5", "groups": 3, "replicas": 3,
          "placements": [{{"name": "far", "servers": "s3..s5", "leaders": "s5"}}], "directories": [{{"prefix": "k0003"}}],
          "lease": "600ms", "election_timeout": "100ms", "transaction_timeout": "{}ms", "min_next_ts_interval": "200ms",
          "version_retention_period": "1s", "time_poll_interval": "3s", "time_drift_ppm": {}}}}},
        {{"name": "c", "role": "database.client", "config": {{"servers": "s1..s5", "clients": 6, "workload": "{}", "keys": 6,
          "reads": 0.4, "staleness": "{}ms", "think_time": "10ms", "timeout": "400ms", "stop": "5s", "retries": 3}}}},
        {{"name": "late", "role": "database.client", "config": {{"servers": "s1..s5", "clients": 1, "workload": "{}", "keys": 6,
          "reads": 0, "start": "6500ms", "timeout": "200ms", "max_transactions": 5}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["100us", "{}ms"]}}, "loss": 0.0{}, "duplicate": 0.05,
          "reorder": 0.01, "reorder_by": {{"uniform": ["1ms", "300ms"]}}}},
          "links": [{{"from": "late", "to": "*", "loss": 0, "reorder": 0}}]}}, "faults": [{}{}{}]}})",
      mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation), seed, sync, patience, drift, workload,
      staleness, workload, latency, loss, faults, faults.empty() ? "" : ",", upsets);
}

}  // namespace netsplit::spanner
