#include "tests/protocols/growth.h"

#include "core/protocols/family.h"
#include "core/scenario/scenario.h"
#include "tests/bench/bench.h"

// Ten times the work may cost twelve times as much, in each family. Work is counted in records, because it is up to a protocol how
// many more messages ten times the nodes send.
namespace netsplit::bench {
namespace {

/// Seconds for a record, in the fastest of as many whole runs as fit into about so many seconds. All claims are watched.
double cost_of_a_record(const std::string& text, double seconds) {
  const Scenario scenario = std::get<Scenario>(load_scenario(text, "growth"));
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

}  // namespace

void bench_growth(const Options& options, Report& report) {
  const double seconds = options.quick ? 0.05 : 0.5;
  for (const Family* family : families())
    for (const test::Growth& growth : test::growth_of(name_of(*family))) {
      if (growth.name.find(options.only) == std::string::npos) continue;
      const double usual = cost_of_a_record(growth.usual, seconds);
      report.at_most("growth", growth.name, 10 * cost_of_a_record(growth.tenfold, seconds) / usual, "times", 12);
    }
}

}  // namespace netsplit::bench
