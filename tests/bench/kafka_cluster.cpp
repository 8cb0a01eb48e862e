#include <fmt/format.h>

#include "core/scenario/run.h"
#include "core/timeline/timeline.h"
#include "tests/bench/bench.h"

// Three brokers with three copies of 100 partitions, 100,000 records a second, and a group of three that reads them.
namespace netsplit::bench {
namespace {

Scenario busy_cluster(int keys, Duration length) {
  return std::get<Scenario>(load_scenario(
      fmt::format(
          R"({{"version": 1, "until": "{}s", "network": {{"default": {{"latency": {{"uniform": ["200us", "600us"]}}}}}},
          "nodes": [{{"name": "k1..k3", "role": "kafka.controller"}},
            {{"name": "b1..b3", "role": "kafka.broker",
              "config": {{"num.partitions": 100, "default.replication.factor": 3, "min.insync.replicas": 2}}}},
            {{"name": "p", "role": "kafka.producer", "config": {{"rate": 100000, "keys": {}}}}},
            {{"name": "c1..c3", "role": "kafka.consumer",
              "config": {{"group.id": "g", "auto.offset.reset": "earliest", "processing": "0s"}}}}]}})",
          length / 1s, keys),
      "bench"));
}

}  // namespace

void bench_kafka(const Options& options, Report& report) {
  for (const int keys : {0, 10'000}) {
    const Scenario scenario = busy_cluster(keys, options.quick ? 10s : 30s);
    const double start = cpu_seconds();
    ScenarioRun run(scenario, {}, scenario.until);
    while (!run.advance(1'000'000)) {}
    report.at_least("kafka", fmt::format("{} keys: virtual seconds a second", keys),
                    static_cast<double>(scenario.until / 1s) / (cpu_seconds() - start), "", 1);
  }
  const Scenario scenario = busy_cluster(0, options.quick ? 60s : 600s);
  const std::string run = fmt::format("{} virtual min: ", scenario.until / 1min);
  const double before = resident_mib();
  Timeline timeline(scenario.spec);
  timeline.seek(scenario.until);
  report.exactly("kafka", run + "claims broken", static_cast<double>(timeline.world().violations().size()), "", 0);
  report.add("kafka", run + "records and history", static_cast<double>(timeline.recorder().bytes()) / (1 << 20), "MiB");
  if (before > 0) report.at_most("kafka", run + "memory, measured", resident_mib() - before, "MiB", 256);
}

}  // namespace netsplit::bench
