#include "tests/protocols/growth.h"

#include "core/protocols/family.h"
#include "core/scenario/scenario.h"
#include "tests/bench/bench.h"

// Ten times the work may cost twelve times as much, in each family. Work is counted in records, because it is up to a protocol how
// many more messages ten times the nodes send.
namespace netsplit::bench {
namespace {

/// Seconds for a record, in the fastest of as many whole runs as fit into about so many seconds. All claims are watched.
double cost_of_a_record(const Scenario& scenario, double seconds) {
  double least = HUGE_VAL;
  const double end = cpu_seconds() + seconds;
  while (cpu_seconds() < end) {
    const double began = cpu_seconds();
    World world(scenario.spec);
    world.run_until(scenario.until);
    least = std::min(least, (cpu_seconds() - began) / world.records());
  }
  return least;
}

/// How many times as much ten times the records cost. Both are measured in turns, so that what disturbs one disturbs the other.
double growth_of_cost(const test::Growth& growth, int rounds) {
  const Scenario usual = std::get<Scenario>(load_scenario(growth.usual, "growth"));
  const Scenario tenfold = std::get<Scenario>(load_scenario(growth.tenfold, "growth"));
  std::vector<double> times;
  for (int round = 0; round < rounds; ++round) {
    const double cost = cost_of_a_record(usual, 0.05);
    times.push_back(10 * cost_of_a_record(tenfold, 0.05) / cost);
  }
  return median(times);
}

}  // namespace

void bench_growth(const Options& options, Report& report) {
  for (const Family* family : families())
    for (const test::Growth& growth : test::growth_of(name_of(*family))) {
      if (growth.name.find(options.only) == std::string::npos) continue;
      report.at_most("growth", growth.name, growth_of_cost(growth, options.quick ? 1 : 7), "times", 12, kLinearCost);
    }
}

}  // namespace netsplit::bench
