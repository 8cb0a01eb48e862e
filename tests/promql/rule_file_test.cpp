#include "core/promql/rules/rule_file.h"

#include <catch2/catch_test_macros.hpp>

#include "core/promql/rules/file_kind.h"

namespace netsplit::promql::rules::rule_file_test {
namespace {

std::string error_of(const std::string& text) {
  const auto file = parse_rule_file(text);
  const auto* error = std::get_if<FileError>(&file);
  return error ? error->message : "no error";
}
/// The rule begins in line 4.
std::string error_of_rule(const std::string& rule) {
  return error_of("groups:\n- name: g\n  rules:\n  - " + rule + '\n');
}

RuleFile loaded(const std::string& text) {
  REQUIRE(error_of(text) == "no error");
  return std::get<RuleFile>(parse_rule_file(text));
}

TEST_CASE("A rule file is read with all its fields", "[promql][rules]") {
  const RuleFile file = loaded(R"(groups:
- name: first
  interval: 30s
  query_offset: 1m
  limit: 5
  labels: {team: a, tier: low}
  rules:
  - &base
    alert: High
    expr: load > 1
    for: 1h30m
    keep_firing_for: 5m
    labels: {tier: 010, page: on}
    annotations: {summary: "{{ $value }}"}
  - {<<: *base, for: 0}
  - {record: one, expr: 1}
  - {record: one, expr: 1}
- name: empty
)");
  REQUIRE(file.groups.size() == 2);
  const RuleGroup& group = file.groups[0];
  CHECK(group.interval == 30'000);
  CHECK(group.query_offset == 60'000);
  CHECK(group.limit == 5);
  CHECK(group.rules[0].line == 8);
  CHECK(group.rules[0].pending_for == 5'400'000);
  CHECK(group.rules[1].pending_for == 0);
  CHECK(group.rules[1].keep_firing_for == 300'000);
  CHECK(group.rules[1].labels.at("team").text() == "a");
  CHECK(group.rules[1].labels.at("tier").text() == "010");
  CHECK(group.rules[1].labels.at("page").text() == "on");
  CHECK_FALSE(file.groups[1].query_offset);
  CHECK(file.count(Rule::Kind::alerting) == 2);
  CHECK(file.count(Rule::Kind::recording) == 2);
  CHECK(loaded("# nothing yet\n").groups.empty());
}

TEST_CASE("A rule file loses its secrets unless the caller asks for them", "[promql][rules]") {
  const std::string text = R"(groups: [{name: g, rules: [{alert: A, expr: 'up{token="walnut"}',
    labels: {routing_key: walnut, team: db}, annotations: {a: walnut}}]}])";
  const RuleFile file = loaded(text);
  const Rule& rule = file.groups.at(0).rules.at(0);
  CHECK(rule.query.text() == R"(up{token="redacted"})");
  CHECK(rule.query.root().matchers.back().value == "redacted");
  CHECK(rule.labels.at("routing_key").text() == "redacted");
  CHECK(rule.labels.at("team").text() == "db");
  CHECK(rule.annotations.empty());
  CHECK(file.has_redacted_queries);
  const Rule kept = std::get<RuleFile>(parse_rule_file(text, Secrets::kept)).groups.at(0).rules.at(0);
  CHECK(kept.query.text() == R"(up{token="walnut"})");
  CHECK(kept.labels.at("routing_key").text() == "walnut");
  CHECK(kept.annotations.size() == 1);
}

TEST_CASE("Rules are read from PrometheusRule objects, and only from the first document of a plain file",
          "[promql][rules]") {
  const std::string spec = "spec: {groups: [{name: g, partial_response_strategy: warn, rules: [{alert: A, expr: 1}]}]}";
  const std::string object = "{kind: PrometheusRule, " + spec + "}";
  const RuleFile manifests = loaded("kind: Service\n---\n" + object + "\n---\nkind: List\nitems: [{kind: Pod}, " +
                                    object + "]\n---\nkind: PrometheusRuleList\nitems: [{" + spec + "}]\n");
  CHECK(manifests.count(Rule::Kind::alerting) == 3);
  for (const std::string first : {"groups: [{name: a}]\n---\n", "groups: []\n---\n", "kind: Pod\n---\n", "---\n---\n"})
    CHECK(error_of(first + "groups: [{name: b}]\n").starts_with("line 3: found groups after the first YAML document"));
  CHECK(error_of("groups: []\n---\n" + object + '\n').starts_with("line 3: found groups after the first"));
  CHECK(loaded("# a\n---\ngroups: [{name: a}]\n---\ngroups: []\n---\n").groups.size() == 1);
  CHECK(error_of("kind: Service\n").find("found other manifests, expected a rule file") != std::string::npos);
  CHECK(error_of("kind: PrometheusRule\ngroups: []\n").starts_with(R"(line 1: found a PrometheusRule without "spec")"));
}

TEST_CASE("A mistake in a rule file is one line with its place", "[promql][rules]") {
  CHECK(error_of_rule("alert: A\n    exp: up") ==
        R"(line 5: found the field "exp", expected a field of a rule; did you mean "expr"?)");
  CHECK(error_of_rule("alert: A") == R"(line 4: found a rule without "expr", expected that field)");
  CHECK(error_of_rule("alert: A\n    expr: up +").starts_with(R"(line 5: expr of "A": 1:)"));
  CHECK(error_of_rule("alert: A\n    expr: up\n    for: 5") ==
        R"(line 6: for: found "5", expected a duration such as 30s, 5m or 1h30m)");
  CHECK(error_of_rule("expr: up").starts_with("line 4: found a rule with neither"));
  CHECK(error_of_rule("{alert: A, record: a, expr: up}").starts_with("line 4: found a rule with both"));
  CHECK(error_of_rule("{record: 'a{b=\"c\"}', expr: up}").ends_with("labels go under labels"));
  CHECK(
      error_of_rule("record: a\n    expr: up\n    for: 1m").starts_with(R"(line 6: found "for" in a recording rule)"));
  CHECK(error_of_rule("{record: a, expr: up, annotations: {a: b}}").starts_with(R"(line 4: found "annotations" in)"));
  CHECK(error_of_rule("{alert: A, expr: up, labels: {__name__: b}}").starts_with("line 4: found the label __name__"));
  CHECK(error_of_rule("{alert: A, expr: up, labels: [a]}").starts_with("line 4: labels: found a list"));
  CHECK(error_of_rule("alert: A\n    expr: {job=\"a\"}").ends_with("needs quotation marks"));
  CHECK(error_of_rule("alert: A\n    expr: up\n    annotations:\n      a: '{{ no }}'")
            .starts_with(R"(line 7: template of "a": function "no" not defined)"));
  CHECK(error_of("groups:\n- name: g\n- name: g\n").starts_with(R"(line 3: found a second group named "g")"));
  CHECK(error_of("groups:\n- rules: []\n").starts_with(R"(line 2: found a group without "name")"));
  CHECK(error_of("groups:\n- {name: g, limit: 1.5}\n").starts_with("line 2: limit: found"));
  CHECK(error_of("groups:\n- {name: g, limit: '1'}\n").ends_with("a number without quotation marks"));
  CHECK(error_of("groups:\n  name: g\n").starts_with("line 1: groups: found a map, expected a list"));
  CHECK(error_of("# a\n- groups: []\n") == R"(line 2: found a list, expected a map with the field "groups")");
  CHECK(error_of("groups: [\n").starts_with("line 2: "));
}

TEST_CASE("Files of rules and tests are told apart by their content", "[promql][rules]") {
  CHECK(kind_of_file("# a\nload 5m\n  up 1\n") == FileKind::query_tests);
  CHECK(kind_of_file("eval instant at 0 1\n  1\n") == FileKind::query_tests);
  CHECK(kind_of_file("rule_files: [a.yaml]\n") == FileKind::unit_tests);
  CHECK(kind_of_file("tests:\n- promql_expr_test: [\n") == FileKind::unit_tests);
  CHECK(kind_of_file(R"({"groups": []})") == FileKind::rules);
  CHECK(kind_of_file("groups:\n\t- name: a\n") == FileKind::rules);
  CHECK(kind_of_file("kind: Pod\n---\nkind: PrometheusRule\n") == FileKind::rule_manifests);
  for (const char* other : {"", "load = 5\n", "global: {}\nrule_files: [a]\n", "tests: [a]\n",
                            "kind: ConfigMap\ndata:\n  a: |\n    groups: []\n    load 5m\n"})
    CHECK(kind_of_file(other) == FileKind::other);
  CHECK(has_only_rule_objects("kind: List\nitems: [{kind: PrometheusRule}]\n"));
  CHECK_FALSE(has_only_rule_objects("kind: List\nitems: [{kind: PrometheusRule}, {kind: Pod}]\n"));
}

TEST_CASE("A file of rules or tests keeps its kind when a key is misspelled", "[promql][rules]") {
  const std::string rule = "{alert: A, expr: up}";
  const std::string groups = "[{name: g, rules: [" + rule + "]}]";
  for (const std::string& text : {"group: " + groups, "alerts: " + groups, groups, "rules: [" + rule + ']', rule,
                                  std::string("group:\n\t- alert: A\n")})
    CHECK(kind_of_file(text) == FileKind::rules);
  for (const char* text : {"test: [{input_series: []}]", "promql_expr_test: []", "test:\n\t- input_series:\n"})
    CHECK(kind_of_file(text) == FileKind::unit_tests);
  const std::string spec = "\nspec: {groups: " + groups + '}';
  CHECK(kind_of_file("kind: PrometheusRules" + spec) == FileKind::rule_manifests);
  CHECK(error_of("kind: PrometheusRules" + spec).ends_with(R"(did you mean "PrometheusRule"?)"));
  for (const std::string& text : {"kind: AlertingRule" + spec, "prometheusRule: {rules: [" + rule + "]}",
                                  std::string("rules: [{alert: mail, express: true}]")})
    CHECK(kind_of_file(text) == FileKind::other);
}

}  // namespace
}  // namespace netsplit::promql::rules::rule_file_test
