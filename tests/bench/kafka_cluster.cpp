#include <fmt/format.h>

#include "core/scenario/run.h"
#include "core/timeline/timeline.h"
#include "tests/bench/bench.h"

// Three brokers with three copies of 100 partitions, 100,000 records a second, and a group of three that reads them.
namespace netsplit::bench {
namespace {

constexpr Duration kLongRun = 10min;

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

void measure_speed(const std::string& name, const Scenario& scenario, Report& report) {
  const double start = cpu_seconds();
  ScenarioRun run(scenario, {}, scenario.until);
  while (!run.advance(1'000'000)) {}
  report.at_least("kafka", name + ": virtual seconds a second",
                  static_cast<double>(scenario.until / 1s) / (cpu_seconds() - start), "", 1, kRealTime);
}

void measure_long_run(const std::string& name, const Scenario& scenario, Report& report) {
  const std::string run = fmt::format("{}, {} virtual min: ", name, scenario.until / 1min);
  const double before = resident_mib();
  const double start = cpu_seconds();
  Timeline timeline(scenario.spec);
  timeline.seek(scenario.until);
  report.at_least("kafka", run + "virtual seconds a second",
                  static_cast<double>(timeline.world().now() / 1s) / (cpu_seconds() - start), "", 1, kRealTime);
  report.exactly("kafka", run + "virtual seconds run", static_cast<double>(timeline.world().now() / 1s), "",
                 static_cast<double>(scenario.until / 1s));
  report.exactly("kafka", run + "claims broken", static_cast<double>(timeline.world().violations().size()), "", 0);
  report.add("kafka", run + "records and history", static_cast<double>(timeline.recorder().bytes()) / (1 << 20), "MiB");
  report.add("kafka", run + "keyframes", static_cast<double>(timeline.keyframe_count()), "");
  if (before == 0) return;
  if (scenario.until == kLongRun)
    report.at_most("kafka", run + "memory, measured", resident_mib() - before, "MiB", 256);
  else
    report.add("kafka", run + "memory, measured", resident_mib() - before, "MiB", "256 MiB after ten minutes");
}

}  // namespace

void bench_kafka(const Options& options, Report& report) {
  for (const int keys : {0, 10'000}) {
    const std::string name = keys == 0 ? "without keys" : "with keys";
    if (name.find(options.only) == std::string::npos) continue;
    Duration length = options.quick ? Duration(1min) : kLongRun;
    // Ten virtual minutes with keys take about as long as all else that is recorded.
    if (options.record && keys > 0) length = std::min<Duration>(length, 2min);
    report.in_new_process([&](Report& part) { measure_long_run(name, busy_cluster(keys, length), part); });
    if (!options.record) measure_speed(name, busy_cluster(keys, options.quick ? 10s : 30s), report);
  }
}

}  // namespace netsplit::bench
