#include "core/promql/rules/cases/promtool_export.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "core/promql/format.h"
#include "core/promql/rules/unit_test.h"
#include "core/text/credentials.h"
#include "core/text/json_text.h"

namespace netsplit::promql::rules {
namespace {

std::string exported_scalar(std::string_view text) {
  const bool is_plain = std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c <= '~' && c != '\''; });
  return is_plain ? fmt::format("'{}'", text) : quoted_json(text);
}

std::string exported_values(const MadeSeries& series) {
  std::vector<std::string> parts;
  for (const auto& [first, increment, samples] : series.stretches) {
    std::string& part = parts.emplace_back(first ? format_fixed(*first) : "stale");
    if (samples > 1)
      part += fmt::format("{}x{}", first ? (increment < 0 ? "" : "+") + format_fixed(increment) : " _", samples - 1);
  }
  return fmt::to_string(fmt::join(parts, " "));
}

/// Asking ALERTS, unlike `alert_rule_test`, keeps a test valid when annotations are reworded. The user's file has the real
/// value of a redacted label, so no test asks for that.
std::string firing_selector(const Rule& rule) {
  Labels labels;
  for (const auto& [name, value] : rule.labels)
    if (value.text().find("{{") == std::string::npos && value.text() != kRedacted)
      labels = labels.with(name, value.text());
  return to_selector(labels.with(kNameLabel, "ALERTS").with("alertname", rule.name).with("alertstate", "firing"));
}

std::string exported_case(const Rule& rule, const RuleCase& played, Millis interval) {
  std::string text =
      fmt::format("- name: {}\n  interval: {}\n  input_series:\n",
                  exported_scalar(fmt::format("{}: {}", rule.name, played.name())), format_millis(interval));
  for (const MadeSeries& series : played.series)
    text += fmt::format("  - series: {}\n    values: '{}'\n", exported_scalar(to_selector(series.labels)),
                        exported_values(series));
  text += "  promql_expr_test:\n";
  const auto check = [&](const std::string& query, Millis time, bool fires) {
    text +=
        fmt::format("  - expr: {}\n    eval_time: {}\n    exp_samples: [{}]\n", exported_scalar("group(" + query + ")"),
                    format_millis(time), fires ? "{labels: '{}', value: 1}" : "");
  };
  const std::string firing = firing_selector(rule);
  if (played.changes.empty()) {
    check(fmt::format("last_over_time({}[{}])", firing, format_millis(played.end - played.breach_at + interval)),
          played.end, false);
    return text;
  }
  // Checks keep one evaluation away from each change, because rounding decides when a rate crosses its threshold.
  std::set<Millis> times{played.end - interval};
  for (const Millis change : played.changes) times.insert({change - 2 * interval, change + interval});
  for (const Millis time : times)
    if (const bool fires = played.fires_at(time);
        time < played.end && played.fires_at(time - interval) == fires && played.fires_at(time + interval) == fires)
      check(firing, time, fires);
  return text;
}

/// promtool runs all rules on each test's series. These may fail on them, write to them, or raise an alert of the same name.
std::vector<RuleGroup> rules_that_meet(const Rule& tested, std::span<const RuleGroup> groups) {
  const std::vector<std::string> inputs = tested.query.metric_names();
  std::vector<RuleGroup> found;
  for (const RuleGroup& group : groups)
    for (const Rule& rule : group.rules) {
      std::vector<std::string> metrics = rule.query.metric_names();
      metrics.push_back(rule.name);
      if (rule.name != tested.name &&
          std::find_first_of(metrics.begin(), metrics.end(), inputs.begin(), inputs.end()) == metrics.end())
        continue;
      found.push_back({std::to_string(found.size()), 0, group.query_offset, group.limit, {rule}});
    }
  return found;
}

bool tests_pass(const std::string& text, std::vector<RuleGroup> groups) {
  const auto file = parse_unit_test_file(text);
  if (!std::holds_alternative<UnitTestFile>(file)) return false;
  const auto report = run_unit_tests(std::get<UnitTestFile>(file), std::move(groups));
  return std::holds_alternative<UnitTestReport>(report) && std::get<UnitTestReport>(report).failed.empty();
}

}  // namespace

ExportedTests export_tests(std::span<const Explanation> explanations, std::span<const RuleGroup> groups,
                           std::span<const std::string> rule_files, Millis interval) {
  std::string head = std::string(kExportMark) + "rule_files:\n";
  for (const std::string& path : rule_files) head += fmt::format("- {}\n", exported_scalar(path));
  head += fmt::format("evaluation_interval: {}\ntests:\n", format_millis(interval));
  ExportedTests exported{head};
  for (const Explanation& each : explanations) {
    if (each.cases.empty()) continue;
    std::string tests;
    for (const RuleCase& played : each.cases) tests += exported_case(each.rule, played, interval);
    if (each.is_approximate || !tests_pass(head + tests, rules_that_meet(each.rule, groups))) {
      exported.left_out.push_back(each.rule.name);
      continue;
    }
    exported.text += tests;
    exported.tests += each.cases.size();
  }
  return exported;
}

std::string export_rules(std::span<const RuleGroup> groups) {
  std::string text = std::string(kExportMark) + "groups:\n";
  int number = 0;  // Two manifests may use one name, but one file may not.
  for (const RuleGroup& group : groups) {
    text += fmt::format("- name: {}\n", exported_scalar(fmt::format("{} {}", ++number, group.name)));
    if (group.query_offset) text += fmt::format("  query_offset: {}\n", format_millis(*group.query_offset));
    if (group.limit > 0) text += fmt::format("  limit: {}\n", group.limit);
    text += "  rules:\n";
    for (const Rule& rule : group.rules) {
      text += fmt::format("  - {}: {}\n    expr: {}\n", rule.kind == Rule::Kind::alerting ? "alert" : "record",
                          exported_scalar(rule.name), exported_scalar(rule.query.text()));
      if (rule.pending_for > 0) text += fmt::format("    for: {}\n", format_millis(rule.pending_for));
      if (rule.keep_firing_for > 0)
        text += fmt::format("    keep_firing_for: {}\n", format_millis(rule.keep_firing_for));
      if (!rule.labels.empty()) text += "    labels:\n";
      for (const auto& [name, value] : rule.labels)
        text += fmt::format("      {}: {}\n", exported_scalar(name), exported_scalar(value.text()));
    }
  }
  return text;
}

}  // namespace netsplit::promql::rules
