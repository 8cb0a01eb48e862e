#include "core/timeline/timeline.h"

#include <cstdio>

#include "core/formats/formats.h"
#include "core/scenario/scenario.h"
#include "tests/bench/bench.h"
#include "tests/sim/test_roles.h"

// Seeking: the nearest keyframe is restored and the rest replayed, compared with the records and hashed. And exports.
namespace netsplit::bench {
namespace {

/// Seconds for each record that this format takes, of a run in which clients ask ten times as much as is answered.
/// It is written piece by piece, as by `netsplit export`.
double cost_of_export(const FormatEntry& format, Time until) {
  const auto loaded = load_scenario(R"({"version": 1, "nodes": [
    {"name": "people", "role": "service.client", "config": {"servers": "shop", "rate": 10000}},
    {"name": "shop", "role": "service", "config": {"steps": [{"time": "1ms"}]}}]})",
                                    "overload");
  Timeline timeline(std::get<Scenario>(loaded).spec);
  timeline.seek(until);
  return 1 / best_rate(timeline.world().records(), 3, [&](std::uint64_t) {
           format.write_to(timeline, {1}, {Time{}, until}, [](std::string_view) {});
         });
}

}  // namespace

void bench_timeline(const Options& options, Report& report) {
  const std::uint64_t events = options.quick ? 100'000 : 1'000'000;
  Timeline timeline(test::flood_spec(5, 50));
  timeline.seek_step(events);
  const Time end = timeline.world().now();
  Rng places{7};
  std::vector<double> seeks;
  std::vector<double> steps;
  for (int i = 0; i < 60; ++i) {
    double start = cpu_seconds();
    timeline.seek(places.between(Time::zero(), end));
    seeks.push_back((cpu_seconds() - start) * 1e3);
    start = cpu_seconds();
    timeline.step_back();
    steps.push_back((cpu_seconds() - start) * 1e3);
  }
  report.at_most("timeline", "seek anywhere in 10^6 events, 1000 in flight, median", median(seeks), "ms", 16,
                 kOneFrame);
  report.at_most("timeline", "step one event back, median", median(steps), "ms", 16, kOneFrame);
  report.add("timeline", "keyframes", static_cast<double>(timeline.keyframe_count()), "");
  for (const char* name : {"perfetto", "otlp", "shiviz"}) {
    const FormatEntry& format = *find_export_format(name);
    report.at_most("timeline", std::string("export of ten times as long an overload as ") + name,
                   10 * cost_of_export(format, 2s) / cost_of_export(format, 200ms), "times", 12, kLinearCost);
  }
}

}  // namespace netsplit::bench
