// Users' programs.
#include <algorithm>
#include <cstdint>
#include <string>

#include "core/timeline/timeline.h"
#include "tests/bench/bench.h"
#include "tests/protocols/own_code/programs.h"

namespace netsplit::bench {

void bench_own_code(const Options& options, Report& report) {
  const std::string exercise = "exercises/broadcast_partitions";
  const Scenario scenario = own_code::test::solved(exercise);
  const std::uint64_t seeds = options.quick ? 10 : 100;
  const double start = cpu_seconds();
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) search::test_seed(scenario, seed);
  report.at_most("code", "100 seeds of a broadcast in JavaScript: five nodes, 20 s, partitions",
                 (cpu_seconds() - start) * 100 / static_cast<double>(seeds), "s", 10, "real time: 3,000 s");

  Timeline timeline(scenario.spec, {scenario.limits(scenario.until)});
  timeline.seek(scenario.until);
  double slowest = 0;
  for (int i = 99; i > 0; --i) {
    const double before = cpu_seconds();
    timeline.seek(scenario.until / 100 * i);
    slowest = std::max(slowest, cpu_seconds() - before);
  }
  report.at_most("code", "the slowest of 99 seeks in that run", slowest * 1e3, "ms", 100);

  const auto cost = [](const char* rate) {
    const Scenario ids =
        own_code::test::small_test("unique-ids", "let n = 0; on('generate', (m) => reply(m, { id: [node.id, n++] }));",
                                   {}, {{"rate", rate}, {"concurrency", "60"}});
    return best_milliseconds([&] { search::test_seed(ids, 1); });
  };
  report.at_most("code", "ten times the requests", cost("10000") / cost("1000"), "times the cost", 12, kLinearCost);
}

}  // namespace netsplit::bench
