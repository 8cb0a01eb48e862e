#include <catch2/catch_test_macros.hpp>

#include "core/promql/rules/unit_test.h"
#include "tests/corpora.h"
#include "tests/kept_table.h"
#include "tests/thorough.h"

namespace netsplit::promql::rules::rule_unit_test {
namespace {

using Lines = std::vector<std::string>;

constexpr std::string_view kDown =
    "groups: [{name: g, rules: [{alert: Down, expr: up == 0, for: 2m, annotations: {a: b}}]}]";

template <class T>
T accepted(OrFileError<T> result) {
  if (const auto* error = std::get_if<FileError>(&result)) FAIL(error->message);
  return std::get<T>(std::move(result));
}

UnitTestReport report_of(const std::string& tests, std::string_view rule_file = kDown) {
  return accepted(run_unit_tests(accepted(parse_unit_test_file(tests)),
                                 accepted(parse_rule_file(rule_file, Secrets::kept)).groups));
}

std::string refusal_of(const std::string& tests) {
  const auto file = parse_unit_test_file(tests);
  if (const auto* error = std::get_if<FileError>(&file)) return error->message;
  return std::get<FileError>(run_unit_tests(std::get<UnitTestFile>(file), {})).message;
}

/// Requires that no check of the file fails, and returns how many pass.
std::size_t passed_in(const std::string& folder, const std::string& name) {
  const UnitTestFile file = accepted(parse_unit_test_file(kept_table((folder + name).c_str())));
  std::vector<RuleGroup> groups;
  for (const TextInFile& path : file.rule_files)
    for (RuleGroup& group : accepted(parse_rule_file(kept_table((folder + path.text).c_str()), Secrets::kept)).groups)
      groups.push_back(std::move(group));
  const UnitTestReport report = accepted(run_unit_tests(file, std::move(groups)));
  for (const auto& failure : report.failed) {
    CAPTURE(failure.expected, failure.got);
    FAIL_CHECK(name << ':' << failure.line << ": " << failure.message);
  }
  return report.passed;
}

TEST_CASE("Rules and templates give promtool's answers", "[promql][rules]") {
  CHECK(passed_in(NETSPLIT_SOURCE_DIR "/tests/promql/rules/", "alerts_test.yaml") == 18);
  CHECK(passed_in(NETSPLIT_SOURCE_DIR "/tests/promql/rules/", "templates_test.yaml") == 38);
}

TEST_CASE("A failed alert check shows what differs", "[promql][rules]") {
  const UnitTestReport report = report_of(R"(tests:
- name: outage
  input_series: [{series: 'up{i="1"}', values: 0x5}, {series: 'up{i="2"}', values: 0x5}]
  alert_rule_test:
  - {alertname: Down, eval_time: 1m, exp_alerts: [{exp_labels: {i: 1}}]}
  - {alertname: Down, eval_time: 2m, exp_alerts: [{exp_labels: {i: 1}, exp_annotations: {a: b}}, {exp_labels: {i: 2}}]}
  - {alertname: Down, eval_time: 3m}
  - {alertname: Dowm, eval_time: 4m, exp_alerts: [{}]}
  - {alertname: Dowm, eval_time: 5m}
)");
  REQUIRE(report.failed.size() == 4);
  CHECK(report.failed[0].line == 5);
  CHECK(report.failed[0].message ==
        R"(alert Down at 1m in the test "outage": expected 1 firing, got 0 firing and 2 pending)");
  CHECK(report.failed[1].expected == Lines{R"({i="2"})"});
  CHECK(report.failed[1].got == Lines{R"({i="2"} with annotations {a="b"})"});
  CHECK(report.failed[2].got.size() == 2);
  CHECK(report.failed[3].message.ends_with(R"(no rule has this name; did you mean "Down"?)"));
  CHECK(report.passed == 1);
  CHECK(report.warnings ==
        Lines{R"(line 9: no rule is named "Dowm", so this check cannot fail; did you mean "Down"?)"});
}

TEST_CASE("A failed expression check shows what differs", "[promql][rules]") {
  const UnitTestReport report = report_of(R"(tests:
- input_series: [{series: up, values: 1}, {series: h, values: '{{count:1 buckets:[1]}}'}]
  promql_expr_test:
  - {expr: up, exp_samples: [{labels: up, value: 2}]}
  - {expr: 0.1 + 0.2, exp_samples: [{value: 0.3}]}
  - {expr: NaN, exp_samples: [{value: .nan}]}
  - {expr: up, exp_samples: [{labels: up, value: 1}, {labels: up, value: 1}]}
  - {expr: up}
  - {expr: up, exp_samples: [{value: 1}]}
  - {expr: h, exp_samples: [{labels: h, value: 0}]}
  - {expr: h, exp_samples: [{labels: h, histogram: '{{count:2 buckets:[2]}}'}]}
  - {expr: 'up[1m]'}
  - {expr: up +}
  - {expr: 'limitk(1, up)'}
)");
  CHECK(report.passed == 0);
  REQUIRE(report.failed.size() == 10);
  CHECK(report.failed[0].expected.at(0).ends_with(" 2"));
  CHECK(report.failed[0].got.at(0).ends_with(" 1"));
  CHECK(report.failed[1].message.find("fuzzy_compare") != std::string::npos);
  CHECK(report.failed[2].message.find("NaN equals nothing") != std::string::npos);
  REQUIRE(report.skipped.size() == 1);
  CHECK_FALSE(report.skipped[0].feature.empty());
}

TEST_CASE("An empty label is expected in vain, unless it follows a metric's name", "[promql][rules]") {
  const UnitTestReport report = report_of(R"(tests:
- input_series: [{series: '{__name__="up", x=""}', values: 1}]
  promql_expr_test:
  - {expr: up, exp_samples: [{labels: 'up{x=""}', value: 1}]}
  - {expr: up, exp_samples: [{labels: '{__name__="up", x=""}', value: 1}]}
)");
  CHECK(report.passed == 1);
  CHECK(report.failed.at(0).expected == Lines{R"(up 1 with the empty label "x")"});
}

TEST_CASE("Numbers and switches of unit tests are read as promtool reads YAML", "[promql][rules]") {
  const auto expecting = [](const std::string& expr, const std::string& value) {
    return "tests: [{promql_expr_test: [{expr: " + expr + ", exp_samples: [{value: " + value + "}]}]}]";
  };
  for (const char* eight : {"8", "8.", "010", "08", "0o10", "0x8", "0b1000", ".8e1", "!!float 8"})
    CHECK(report_of(expecting("8", eight)).passed == 1);
  CHECK(report_of(expecting("-Inf", "-.inf")).passed == 1);
  CHECK(report_of(expecting("1e-300", "1e-300")).passed == 1);
  for (const char* text : {"'8'", "!!str 8", "+Inf", "NaN", "'.inf'"})
    CHECK(refusal_of(expecting("8", text)).ends_with("without quotation marks"));
  CHECK(refusal_of("fuzzy_compare: 'true'").ends_with("without quotation marks"));
}

TEST_CASE("Line breaks in input series count as in promtool", "[promql][rules]") {
  const auto with_input = [](const std::string& first) {
    return "tests:\n- input_series: [{" + first + "}, {series: b, values: 1}]\n" +
           "  promql_expr_test: [{expr: b, exp_samples: [{labels: b, value: 1}]}]\n";
  };
  for (const char* first : {R"(series: a, values: "1\n2")", R"(series: a, values: "\n1")", R"(series: "a\n")"})
    CHECK(refusal_of(with_input(first)).ends_with("begin it with >-"));
  CHECK(refusal_of(with_input("series: a, values: '1 # one'")).ends_with("without a comment"));
  CHECK(report_of(with_input("series: a, values: 1 2")).passed == 1);
  const UnitTestReport cut = report_of(with_input(R"(series: a, values: "1 2\n")"));
  CHECK(cut.failed.size() == 1);
  CHECK(cut.warnings.at(0).starts_with("line 2: these values end with a line break"));
}

TEST_CASE("Input series are expanded only up to the last check", "[promql][rules]") {
  const auto with_values = [](const std::string& values) {
    return "tests:\n- input_series: [{series: a, values: '" + values + "'}]\n" +
           "  promql_expr_test: [{expr: a, eval_time: 50m, exp_samples: [{labels: a, value: 50}]}]\n";
  };
  for (const char* values : {"0+1x900000000", "_x50 50x10000000 {{}}+{{count:1}}x900000000"})
    CHECK(report_of(with_values(values)).passed == 1);
  CHECK(refusal_of(with_values("0+1x100 oops")).starts_with("line 2: values: "));
}

TEST_CASE("A check that misses a sample exactly 5 minutes old says so", "[promql][rules]") {
  const UnitTestReport report = report_of(R"(tests:
- input_series: [{series: up, values: 0}]
  alert_rule_test:
  - {alertname: Down, eval_time: 6m, exp_alerts: [{exp_annotations: {a: b}}]}
  - {alertname: Down, eval_time: 5m, exp_alerts: [{exp_annotations: {a: b}}]}
  - {alertname: Down, eval_time: 4m, exp_alerts: [{exp_annotations: {a: b}}]}
  promql_expr_test:
  - {expr: up, eval_time: 5m, exp_samples: [{labels: up, value: 1}]}
  - {expr: up, eval_time: 5m, exp_samples: [{labels: up, value: 0}]}
)");
  CHECK(report.failed.size() == 4);
  std::vector<std::uint32_t> hinted;
  for (const auto& failure : report.failed)
    if (failure.message.find("exactly 5m old") != std::string::npos) hinted.push_back(failure.line);
  CHECK(hinted == std::vector<std::uint32_t>{5, 9});
}

TEST_CASE("A rule that fails makes the remaining checks fail", "[promql][rules]") {
  const UnitTestReport report = report_of(
      "tests: [{input_series: [{series: 'up{i=\"1\"}', values: 0x5}, {series: up, values: _ _ 0}], "
      "alert_rule_test: [{alertname: A, eval_time: 1m}, {alertname: A, eval_time: 3m}], promql_expr_test: [{expr: "
      "a}]}]",
      "groups: [{name: g, rules: [{alert: A, expr: up == 0, for: 1h, labels: {i: same}}]}]");
  CHECK(report.passed == 1);
  REQUIRE(report.failed.size() == 2);
  CHECK(report.failed[0].message.starts_with(R"(alert A at 3m: the rule "A" failed at 2m: two results)"));
  const UnitTestReport unchecked =
      report_of("tests: [{name: no checks}]", "groups: [{name: g, rules: [{record: a, expr: 'up[1m]'}]}]");
  CHECK(unchecked.failed.at(0).message.starts_with(R"(the rule "a" failed at 0s)"));
}

TEST_CASE("A unit test may start at any time", "[promql][rules]") {
  for (const std::string start : {"1709210096.5", "2024-02-29T12:34:56.5Z", "2024-02-29T14:04:56.500+01:30"}) {
    const UnitTestReport report =
        report_of("tests: [{start_timestamp: '" + start +
                  "', input_series: [{series: up, values: 0 0 0}], promql_expr_test: ["
                  "{expr: timestamp(up), eval_time: 1m, exp_samples: [{value: 1709210156.5}]}, "
                  "{expr: max(ALERTS_FOR_STATE), eval_time: 1m, exp_samples: [{value: 1709210096}]}]}]");
    CHECK(report.passed == 2);
  }
  CHECK(refusal_of("tests:\n- start_timestamp: 2023-02-29T00:00:00Z\n").starts_with("line 2: start_timestamp: found"));
}

TEST_CASE("Unit tests that check nothing or cannot be read are no pass", "[promql][rules]") {
  CHECK(report_of("rule_files: []\n").failed.at(0).message.starts_with("this file checks nothing"));
  CHECK(report_of("tests: [{input_series: [{series: up, values: 1}]}]").failed.size() == 1);
  CHECK(refusal_of("tests:\n- alert_rule_tests: []\n").ends_with(R"(did you mean "alert_rule_test"?)"));
  CHECK(
      refusal_of("tests:\n- alert_rule_test: [{eval_time: 1m}]\n").starts_with("line 2: found an alert test without"));
  CHECK(refusal_of("tests:\n- input_series:\n  - series: up{\n").starts_with("line 3: series: "));
  CHECK(refusal_of("tests:\n- input_series:\n  - series: up\n    values: 1 two\n").starts_with("line 4: values: "));
  CHECK(refusal_of("- tests: []\n").starts_with("line 1: found a list"));
  CHECK(refusal_of("group_eval_order: [a, a]\n").starts_with(R"(line 1: found "a", expected each group only once)"));
  CHECK(refusal_of("tests: []\n---\ntests: []\n").starts_with("line 3: found a second document"));
  CHECK(refusal_of("evaluation_interval: 1ms\ntests:\n- promql_expr_test: [{expr: 1, eval_time: 1y}]\n")
            .starts_with("line 3: with the 31536000001 evaluation times"));
}

TEST_CASE("Public rule files load, and their unit tests pass", "[promql][rules]") {
  const std::string folder = corpus_folder("rules") + '/';
  struct Counts {
    const char* path;
    std::size_t alerts;
    std::size_t recording_rules;
  };
  for (const Counts& counts : {Counts{"etcd/alerts.yaml", 15, 0},
                               {"kubernetes/prometheus_alerts.yaml", 65, 0},
                               {"kubernetes/prometheus_rules.yaml", 0, 71},
                               {"node/alerts.yaml", 26, 0},
                               {"node/rules.yaml", 0, 15},
                               {"operator/kubeStateMetrics-prometheusRule.yaml", 4, 0},
                               {"promtool/rules.yml", 2, 3},
                               {"sloth/getting-started.yml", 2, 15},
                               {"sloth/kubernetes-apiserver.yml", 4, 30}}) {
    CAPTURE(counts.path);
    const RuleFile file = accepted(parse_rule_file(kept_table((folder + counts.path).c_str())));
    CHECK(file.count(Rule::Kind::alerting) == counts.alerts);
    CHECK(file.count(Rule::Kind::recording) == counts.recording_rules);
  }
  const std::string kubernetes = folder + "kubernetes/tests/";
  CHECK(passed_in(folder + "promtool/", "unittest.yml") == 26);
  CHECK(passed_in(kubernetes, "apiserver-availability-test.yaml") == 2);
  CHECK(passed_in(kubernetes, "apps_alerts-test.yaml") == 9);
  CHECK(passed_in(kubernetes, "kubelet-test.yaml") == 3);
  if (!thorough(true, false)) return;
  CHECK(passed_in(kubernetes, "absent_alert-test.yaml") == 31);
  CHECK(passed_in(kubernetes, "tests.yaml") == 126);
}

}  // namespace
}  // namespace netsplit::promql::rules::rule_unit_test
