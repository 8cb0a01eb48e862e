#pragma once
#include <fmt/format.h>

#include <string>
#include <string_view>

#include "tests/protocols/random_runs.h"

namespace netsplit::cockroach {

inline constexpr std::uint64_t kFaultsUntil = 4000;  ///< milliseconds; each is over within 2 s more

/// A fault, or an operator's request that changes a range.
inline std::string random_trouble(Rng& rng) {
  const std::uint64_t at = 200 + rng.below(kFaultsUntil - 200);
  const std::uint64_t node = 1 + rng.below(5);
  const std::uint64_t other = 1 + rng.below(5);
  const std::uint64_t key = rng.below(8);
  const std::uint64_t lasts = 1 + rng.below(2000);
  const auto tell = [&](std::string_view request, const std::string& more) {
    return fmt::format(R"({{"at": "{}ms", "do": "tell", "node": "n{}", "request": {{"{}": {{"key": "k000{}"{}}}}}}})",
                       at, node, request, key, more);
  };
  const auto fault = [&](std::string_view what) {
    return fmt::format(R"({{"at": "{}ms", "do": {}: "n{}", "for": "{}ms"}})", at, what, node, lasts);
  };
  switch (rng.below(12)) {
    case 0:
    case 1: return fault(R"("crash", "node")");
    case 2: return fault(R"("pause", "node")");
    case 3:
      return fault(fmt::format(R"("cut", "to": ["n{}", "n{}", "n{}", "n{}"], "from")", node % 5 + 1, (node + 1) % 5 + 1,
                               (node + 2) % 5 + 1, (node + 3) % 5 + 1));
    case 4:
    case 5: return tell("split_at", "");
    case 6:
    case 7: return tell("unsplit_at", "");
    case 8:
    case 9: return tell("relocate_lease", fmt::format(R"(, "to": "n{}")", other));
    default: return tell("relocate_voter", fmt::format(R"(, "from": "n{}", "to": "n{}")", node, other));
  }
}

/// Five nodes with short leases and clocks that differ, whose ranges split, merge and move among crashes, pauses and cuts.
/// `more_nodes` begins with a comma.
inline std::string random_cluster(Rng& rng, std::string_view mutation, std::string_view until,
                                  std::string_view more_nodes) {
  static constexpr std::string_view kWorkloads[] = {"transfers", "on_call", "lists", "cart"};
  static constexpr std::string_view kLayouts[] = {
      R"("num_replicas": 3)", R"("num_replicas": 3)", R"("range_max_keys": 3, "time_until_store_dead": "1s")",
      R"("primary_region": "a", "partitions": [{"from": "k0005", "region": "b"}], "survive": "region",
         "localities": [{"nodes": "n1..n2", "region": "a"}, {"nodes": "n3..n4", "region": "b"}, {"nodes": "n5", "region": "c"}])",
      R"("primary_region": "a", "table_locality": "global",
         "localities": [{"nodes": "n1..n4", "region": "a"}, {"nodes": "n5", "region": "b"}])"};
  const std::uint64_t seed = rng.below(1'000'000);
  const std::string_view workload = kWorkloads[rng.below(std::size(kWorkloads))];
  const std::string_view layout = kLayouts[rng.below(std::size(kLayouts))];
  const std::uint64_t ranges = 1 + rng.below(4);
  const std::uint64_t closed = 5 + rng.below(200);
  const std::uint64_t stale = 1 + rng.below(500);
  const std::uint64_t sync = 1 + rng.below(8);
  const std::uint64_t latency = 2 + rng.below(20);
  std::string nodes;
  for (int i = 1; i <= 5; ++i)
    nodes += fmt::format(
        R"({{"name": "n{}", "role": "cockroach.node", "clock": {{"offset": "{}ms"}}, "config": {{"ranges": {}, "keys": 8, {},
          "max_offset": "100ms", "lease_duration": "1500ms", "heartbeat": "150ms", "election_timeout": "300ms",
          "closed_timestamp_target": "{}ms", "side_transport_interval": "100ms"}}}},)",
        i, rng.below(75), ranges, layout, closed);
  std::string faults = random_trouble(rng);
  for (std::uint64_t i = 4 + rng.below(16); i-- > 0;) faults += "," + random_trouble(rng);
  return fmt::format(
      R"({{"version": 1, {0}"seed": {1}, "until": "{2}", "defaults": {{"disk": {{"sync": "{3}ms"}}}}, "nodes": [{4}
        {{"name": "c", "role": "database.client", "config": {{"workload": "{5}", "keys": 8, "clients": 5, "think_time": "40ms",
          "timeout": "600ms", "stop": "5s", "retries": 3}}}},
        {{"name": "past", "role": "database.client", "config": {{"workload": "{5}", "keys": 8, "reads": 1, "staleness": "{6}ms",
          "think_time": "100ms", "timeout": "600ms", "stop": "5s"}}}}{7}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "{8}ms"]}}, "duplicate": 0.03, "loss": 0.01}}}}, "faults": [{9}]}})",
      mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation), seed, until, sync, nodes, workload, stale,
      more_nodes, latency, faults);
}

inline std::string random_run(Rng& rng, std::string_view mutation) { return random_cluster(rng, mutation, "6s", ""); }

}  // namespace netsplit::cockroach
