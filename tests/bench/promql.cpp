#include <fmt/format.h>

#include "core/promql/dashboards/panel_data.h"
#include "core/promql/rules/unit_test.h"
#include "tests/bench/bench.h"

// Recording rules and alerts over series that are made up here: ten times the work should cost ten times as much.
namespace netsplit::bench {
namespace {

constexpr std::string_view kBenchRules = R"(groups:
- name: service
  rules:
  - record: instance:requests:rate5m
    expr: sum by (instance) (rate(requests_total[5m]))
  - record: instance:errors:ratio5m
    expr: sum by (instance) (rate(requests_total{code=~"5.."}[5m])) / instance:requests:rate5m
  - alert: ManyErrors
    expr: instance:errors:ratio5m > 0.05
    for: 5m
    annotations:
      summary: '{{ $labels.instance }} fails {{ $value | humanizePercentage }} of its requests'
)";

/// Each instance has two series, and every tenth has an alert.
double rules_milliseconds(int instances, int minutes, Report& report) {
  namespace rules = promql::rules;
  std::string text = "tests:\n- input_series:\n";
  for (int i = 0; i < instances; ++i)
    for (const int code : {200, 500})
      text += fmt::format("  - {{series: 'requests_total{{instance=\"{}\", code=\"{}\"}}', values: 0+{}x{}}}\n", i,
                          code, code == 200 || i % 10 == 0 ? 100 : 1, minutes);
  text += fmt::format("  promql_expr_test: [{{expr: count(ALERTS), eval_time: {}m, exp_samples: [{{value: {}}}]}}]\n",
                      minutes, instances / 10);
  const auto tests = std::get<rules::UnitTestFile>(rules::parse_unit_test_file(text));
  const auto file = std::get<rules::RuleFile>(rules::parse_rule_file(kBenchRules));
  std::size_t passed = 0;
  const double took = best_milliseconds(
      [&] { passed = std::get<rules::UnitTestReport>(rules::run_unit_tests(tests, file.groups)).passed; });
  const std::string name = fmt::format("3 rules over {} series, {} times", 2 * instances, minutes);
  report.exactly("promql", name + ": checks passed", static_cast<double>(passed), "", 1);
  report.add("promql", name, took, "ms");
  return took;
}

/// Twelve panels of 120 steps, each over all series.
double dashboard_milliseconds(int series, Report& report) {
  namespace dashboards = promql::dashboards;
  promql::Storage storage;
  for (int i = 0; i < series; ++i) {
    const promql::SeriesId id = storage.add_series(
        {{promql::kNameLabel, "requests_total"}, {"job", std::to_string(i % 10)}, {"instance", std::to_string(i)}});
    for (promql::Millis time = 0; time <= 600'000; time += 15'000) storage.append(id, time, static_cast<double>(time));
  }
  const dashboards::Panel panel{.title = "Rate",
                                .targets = {{"sum by (job) (rate(requests_total[$__rate_interval]))"}}};
  std::size_t curves = 0;
  const double took = best_milliseconds([&] {
    curves = 0;
    for (int i = 0; i < 12; ++i)
      curves +=
          dashboards::evaluate_panel(panel, {}, storage, {.from = 5000, .to = 600'000, .step = 5000}, {}).curves.size();
  });
  const std::string name = fmt::format("12 panels over {} series", series);
  report.exactly("promql", name + ": curves", static_cast<double>(curves), "", 120);
  report.add("promql", name, took, "ms");
  return took;
}

}  // namespace

void bench_promql(const Options& options, Report& report) {
  const int instances = options.quick ? 20 : 100;
  const double base = rules_milliseconds(instances, 100, report);
  report.at_most("promql", "ten times the series", rules_milliseconds(10 * instances, 100, report) / base,
                 "times the cost", 15, kLinearCost);
  report.at_most("promql", "ten times the steps", rules_milliseconds(instances, 1000, report) / base, "times the cost",
                 15, kLinearCost);
  const double panels = dashboard_milliseconds(10 * instances, report);
  report.at_most("promql", "a dashboard over ten times the series",
                 dashboard_milliseconds(100 * instances, report) / panels, "times the cost", 15, kLinearCost);
}

}  // namespace netsplit::bench
