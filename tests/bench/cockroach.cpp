#include <string>

#include "core/checkers/store_watch.h"
#include "core/scenario/run.h"
#include "tests/bench/bench.h"

// A thousand ranges over nine nodes, idle and with 10,000 transfers a virtual second, with records and all checks.
namespace netsplit::bench {

void bench_cockroach(const Options& options, Report& report) {
  const auto loaded = load_scenario(R"({"version": 1, "until": "1h", "nodes": [
    {"name": "n1..n9", "role": "cockroach.node", "config": {"ranges": 1000, "keys": 1000000}},
    {"name": "c", "role": "database.client", "config": {"rate": 10000, "keys": 1000000, "reads": 0, "start": "10s"}}],
    "network": {"default": {"latency": {"uniform": ["200us", "600us"]}}}})",
                                    "ranges");
  const auto& scenario = std::get<Scenario>(loaded);
  checkers::StoreWatch store;
  ScenarioRun run(scenario, {}, scenario.until, &store);
  const auto cpu_until = [&](Time moment) {
    const double start = cpu_seconds();
    while (!run.advance_to(moment, 1'000'000)) {}
    while (store.advance(1'000'000, false)) {}
    return cpu_seconds() - start;
  };
  report.at_least("cockroach", "1,000 idle ranges on 9 nodes", 10 / cpu_until(10s), "virtual s/s", 20);
  const int seconds = options.quick ? 1 : 10;
  const std::uint64_t idle_steps = run.world().steps();
  const double busy = cpu_until(10s + seconds * 1s);
  const auto committed = static_cast<double>(run.operations(Outcome::ok));
  report.at_least("cockroach", "with 10,000 transfers a second", seconds / busy, "virtual s/s", 1);
  report.at_least("cockroach", "committed", committed / seconds, "a virtual s", 9'500);
  report.add("cockroach", "events", static_cast<double>(run.world().steps() - idle_steps) / committed, "a transfer");
  report.exactly("cockroach", "claims broken", static_cast<double>(run.world().violations().size()), "", 0);
}

}  // namespace netsplit::bench
