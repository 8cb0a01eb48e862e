#include <string>

#include "tests/bench/bench.h"
#include "tests/contracts/ring_spread.h"
#include "tests/protocols/dynamo/figures.h"

// Stores on a ring: published figures, measured in simulated ones with many more trials than the tests can afford, and how fast
// a large ring runs.
namespace netsplit::bench {
namespace {

/// The paper's delays for 99.9 % come out when they are looked for as its authors did; the share itself is reached later. That one is
/// a quantile of rare events, and held to what the formulas of the paper's model come to with many more trials.
void staleness(const Options& options, Report& report) {
  const std::int64_t probes = options.quick ? 20'000 : 200'000;
  const auto figure = [&](const std::string& name, const dynamo::Latencies& latencies, const Distribution& write,
                          double at_once, double published, double step) {
    report.compare("rings", name + ", reads at once that see the write",
                   100 * dynamo::share_seen(latencies, {0ms}, probes)[0], 100 * at_once, 1, "%");
    const double model =
        dynamo::model_delay_for(0.999, write, dynamo::ssd_latency(), options.quick ? 1'000'000 : 5'000'000);
    std::vector<Duration> delays;
    for (const double factor : {0.85, 0.95, 1.05, 1.15})
      delays.push_back(us(static_cast<std::int64_t>(1000 * model * factor)));
    const dynamo::MissingLine missing = dynamo::missing_line(delays, dynamo::share_seen(latencies, delays, probes));
    const double tolerance = options.quick ? 0.15 : 0.05;
    report.compare("rings", name + ", delay until 99.9 % do, as the paper finds it",
                   dynamo::first_delay_for(0.999, step, missing), published, tolerance * published, "ms");
    report.compare("rings", name + ", delay until 99.9 % do", missing.delay_for(0.001), model, tolerance * model, "ms");
  };
  figure("LNKD-SSD", dynamo::kLnkdSsd, dynamo::ssd_latency(), 0.974, 1.85, 0.01);
  figure("LNKD-DISK", dynamo::kLnkdDisk, dynamo::disk_latency(), 0.439, 45.5, 0.1);
}

void gossip(const Options& options, Report& report) {
  const int trials = options.quick ? 100 : 1000;
  const double detection = 1 / (1 - std::exp(-1.0));
  report.compare("rings", "first detection of a crash among 100", dynamo::periods_until_suspected(100, trials),
                 detection, 0.15, "periods");
  const double rounds = std::log2(1000) + std::log(1000);
  report.compare("rings", "a rumour among 1000, pushed", dynamo::rounds_of_gossip(1000, options.quick ? 5 : 20), rounds,
                 2, "rounds");
}

/// Linear in what differs, times the depth of the tree: at most 16 branches a level are compared for each key that differs.
void repair(const Options& options, Report& report) {
  const auto one = [&](std::size_t keys, std::size_t differences) {
    dynamo::Repair repair = dynamo::Repair::of(keys, differences);
    const double start = cpu_seconds();
    const dynamo::RepairCost cost = repair.run();
    const double took = cpu_seconds() - start;
    const std::string name = "repair of " + std::to_string(keys) + " keys, " + std::to_string(differences) + " differ";
    const double levels = std::log2(static_cast<double>(keys)) / 4;
    report.exactly("rings", name + ": same afterwards", cost.same ? 1 : 0, "", 1);
    report.add("rings", name, 1e3 * took, "ms");
    report.at_most("rings", name + ": branches for each",
                   static_cast<double>(cost.branches) / static_cast<double>(differences), "", 16 * levels);
  };
  one(10'000, 10);
  one(100'000, 10);
  one(100'000, 100);
  if (!options.quick) one(100'000, 1000);
}

/// 990 nodes that gossip and compare their trees, and ten clients.
void large_ring(const Options& options, Report& report) {
  Scenario scenario = dynamo::loaded_scenario(R"({"version": 1, "until": "1000h", "nodes": [
    {"name": "n1..n990", "role": "dynamo.server", "disk": {"sync": "1ms"}, "config": {"virtual_nodes": 8, "gossip": "1s"}},
    {"name": "c1..c10", "role": "kv.client", "config": {"clients": 10, "keys": 10000, "think_time": "50ms"}}],
    "network": {"default": {"latency": {"uniform": ["1ms", "5ms"]}}}})");
  World world(std::move(scenario.spec));
  world.run_until(2s);
  const std::uint64_t before = world.events();
  const double start = cpu_seconds();
  const int seconds = options.quick ? 5 : 30;
  world.run_until(2s + std::chrono::seconds(seconds));
  const double took = cpu_seconds() - start;
  report.at_least("rings", "1000 nodes with gossip", seconds / took, "virtual s/s", 1, kRealTime);
  report.add("rings", "their events", static_cast<double>(world.events() - before) / seconds, "/virtual s");
}

void published_figures(const Options& options, Report& report) {
  staleness(options, report);
  report.compare("rings", "a majority of 3 nodes that are up 99 %", dynamo::availability(3, 0.99), 0.999702, 1e-6, "");
  report.compare("rings", "a majority of 5 nodes that are up 99 %", dynamo::availability(5, 0.99), 0.99999015, 1e-8,
                 "");
  report.compare("rings", "spread of load, 100 points each", 100 * ring_spread(100), 10, 2, "%");
  report.compare("rings", "spread of load, 1000 points each", 100 * ring_spread(1000), 3.2, 0.6, "%");
  gossip(options, report);
}

}  // namespace

void bench_rings(const Options& options, Report& report) {
  if (!options.record) published_figures(options, report);
  repair(options, report);
  large_ring(options, report);
}

}  // namespace netsplit::bench
