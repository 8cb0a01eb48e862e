#pragma once
#include <fmt/format.h>

#include <string>
#include <string_view>

#include "tests/protocols/random_runs.h"

namespace netsplit::aurora {

/// Loss and duplicates end at 7 s: with so hasty a control plane, two lost checks are a failover.
/// The other faults begin before 4 s and are over by 6 s. At most two disks are lost, and none before all have been formatted.
inline std::string random_trouble(Rng& rng) {
  static constexpr std::string_view kInstances[] = {"db1", "db1", "db2", "db3", "control"};
  static constexpr std::string_view kStorage[] = {"s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8"};
  std::string faults = R"({"at": "7s", "do": "heal"},
    {"at": "0s", "do": "degrade", "from": "*", "to": "*", "loss": 0.02, "duplicate": 0.02, "for": "7s"})";
  for (std::uint64_t i = 4 + rng.below(12), wiped = 0; i-- > 0;) {
    const std::uint64_t at = 50 + rng.below(3950);
    const std::uint64_t lasts = 1 + rng.below(rng.below(2) == 0 ? 200 : 2000);
    const std::string_view instance = kInstances[rng.below(std::size(kInstances))];
    const std::string_view storage = kStorage[rng.below(std::size(kStorage))];
    const std::uint64_t first = 1 + rng.below(5);
    const std::string_view node = rng.below(2) == 0 ? instance : storage;
    const std::string_view one_way = rng.below(3) == 0 ? "true" : "false";
    const std::uint64_t kind = rng.below(9);
    std::string what = fmt::format(R"("do": "{}", "node": "{}")", kind % 2 == 0 ? "crash" : "pause", node);
    if (kind == 3) what = fmt::format(R"("do": "crash", "node": "s{}..s{}")", first, first + 2);
    if (kind == 4 && wiped++ < 2) what = fmt::format(R"("do": "crash", "node": "{}", "wipe_disk": true)", storage);
    if (kind == 5 || kind == 6)
      what = fmt::format(R"("do": "cut", "name": "c{}", "from": "{}", "to": "s{}..s{}", "one_way": {})", i, instance,
                         first, first + 2, one_way);
    if (kind == 7)
      what = fmt::format(R"("do": "cut", "name": "c{}", "from": "control", "to": "db{}")", i, 1 + first % 3);
    if (kind == 8)
      faults +=
          fmt::format(R"(, {{"at": "{}ms", "do": "tell", "node": "control", "request": {{"failover": {{}}}}}})", at);
    else
      faults += fmt::format(R"(, {{"at": "{}ms", {}, "for": "{}ms"}})", at, what, lasts);
  }
  return faults;
}

/// Three instances, six segments and two spares, with a hasty control plane. The client `late` begins when all is well again.
inline std::string random_run(Rng& rng, std::string_view mutation) {
  static constexpr std::string_view kEngines[] = {"aurora-mysql", "aurora-postgresql"};
  static constexpr std::string_view kLevels[] = {"serializable", "serializable", "repeatable_read", "read_committed"};
  const std::uint64_t seed = rng.below(1'000'000);
  const std::string_view engine = kEngines[rng.below(2)];
  const std::string_view level = kLevels[rng.below(4)];
  const std::uint64_t boxcar = 1 + rng.below(4);
  const std::uint64_t limit = rng.below(3) == 0 ? 3 : 10'000'000;
  const std::uint64_t sync = 1 + rng.below(15);
  const std::string_view readers = rng.below(2) == 0 ? R"("readers": ["db3", "db2"], )" : "";
  const std::string faults = random_trouble(rng);
  const std::string broken = mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation);
  return fmt::format(
      R"({{"version": 1, {}"seed": {}, "until": "12s", "defaults": {{"disk": {{"sync": {{"uniform": ["100us", "{}ms"]}}}}}},
        "nodes": [
        {{"name": "late", "role": "database.client", "config": {{"workload": "lists", "key_prefix": "late", "reads": 0,
          "isolation": "{level}", "start": "10s", "max_transactions": 2, "retries": 20, "timeout": "500ms"}}}},
        {{"name": "db1..db3", "role": "aurora.instance", "config": {{"storage": "s1..s6", "engine": "{}",
          "boxcar_records": {}, "lsn_allocation_limit": {}}}}},
        {{"name": "s1..s8", "role": "aurora.storage", "config": {{"repair_time": "400ms"}}}},
        {{"name": "control", "role": "aurora.control", "config": {{"instances": "db1..db3", "spares": "s7..s8",
          "check_interval": "200ms", "failover_after": "400ms", "repair_after": "600ms"}}}},
        {{"name": "app", "role": "database.client", "config": {{{}"workload": "lists", "keys": 20, "clients": 4,
          "isolation": "{level}", "think_time": "10ms", "timeout": "200ms", "stop": "7s"}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["200us", "6ms"]}},
          "reorder": 0.02, "reorder_by": {{"uniform": ["1ms", "300ms"]}}}}}}, "faults": [{}]}})",
      broken, seed, sync, engine, boxcar, limit, readers, faults, fmt::arg("level", level));
}

}  // namespace netsplit::aurora
