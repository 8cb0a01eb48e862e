#include <string>

#include "core/checkers/linearizability/store_watch.h"
#include "core/scenario/run.h"
#include "tests/bench/bench.h"

// A thousand ranges over nine nodes, idle and with 10,000 transactions a virtual second, with records and all checks.
namespace netsplit::bench {
namespace {

/// `workload`: fields of the client. The first ten seconds are idle.
void bench_ranges(const std::string& name, const std::string& workload, bool tells_idle, const Options& options,
                  Report& report) {
  const auto loaded = load_scenario(R"({"version": 1, "until": "1h",
    "network": {"default": {"latency": {"uniform": ["200us", "600us"]}}}, "nodes": [
    {"name": "n1..n9", "role": "cockroach.node", "config": {"ranges": 1000, "keys": 1000000}},
    {"name": "c", "role": "database.client", "config": {"rate": 10000, "keys": 1000000, "start": "10s", )" +
                                        workload + "}}]}",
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
  const double idle = cpu_until(10s);
  if (tells_idle) report.at_least("cockroach", "1,000 idle ranges on 9 nodes", 10 / idle, "virtual s/s", 20, kRealTime);
  const int seconds = options.quick ? 1 : 10;
  const std::uint64_t idle_steps = run.world().steps();
  const double busy = cpu_until(10s + seconds * 1s);
  bool holds = true;
  const auto judge = [&] {
    holds &= judge_levels(scenario, store, run.world()).at(0).answer == checkers::Answer::holds;
  };
  const double before_verdict = cpu_seconds();
  judge();
  const double judging = cpu_seconds() - before_verdict;
  const double best = best_milliseconds(judge);
  const auto committed = static_cast<double>(run.operations(Outcome::ok));
  report.at_least("cockroach", "with 10,000 " + name + " a second", seconds / (busy + judging), "virtual s/s", 1,
                  kRealTime);
  report.at_least("cockroach", name + ": committed", committed / seconds, "a virtual s", 9'500, "offered: 10,000");
  report.add("cockroach", name + ": events", static_cast<double>(run.world().steps() - idle_steps) / committed,
             "a transaction");
  report.add("cockroach", name + ": the verdict, in fresh memory", judging * 1000, "ms");
  report.at_most("cockroach", name + ": the verdict, at best", holds ? best : 1e9, "ms", 20.0 * seconds);
  report.exactly("cockroach", name + ": claims broken", static_cast<double>(run.world().violations().size()), "", 0);
}

}  // namespace

void bench_cockroach(const Options& options, Report& report) {
  const auto measure = [&](const char* name, const char* workload, bool tells_idle) {
    report.in_new_process([&](Report& part) { bench_ranges(name, workload, tells_idle, options, part); });
  };
  measure("transfers", R"("reads": 0)", true);
  measure("transfers by two updates", R"("reads": 0, "update": "add")", false);
  measure("updates of one row", R"("workload": "steps", "steps": [{"do": "add", "number": 1}])", false);
}

}  // namespace netsplit::bench
