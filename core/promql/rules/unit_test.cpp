#include "core/promql/rules/unit_test.h"

#include <fmt/format.h>

#include <algorithm>
#include <cassert>
#include <cmath>
#include <iterator>
#include <set>

#include "core/promql/format.h"
#include "core/promql/notation.h"
#include "core/promql/rules/group_evaluator.h"
#include "core/promql/rules/yaml_fields.h"
#include "core/text/credentials.h"
#include "core/text/plain_text.h"

namespace netsplit::promql::rules {
namespace {

using Finding = UnitTestReport::Finding;

std::string at_line(std::uint32_t line, std::string_view message) {
  return line == 0 ? std::string(message) : fmt::format("line {}: {}", line, message);
}

std::string shown_series(const Labels& labels) { return one_line(series_without_secrets(to_selector(labels)), 200); }

std::string describe_map(const std::map<std::string, std::string>& map) {
  std::string text;
  for (const auto& [name, value] : map)
    text += fmt::format("{}{}={}", text.empty() ? "" : ", ", is_plain_name(name) ? name : go_quoted(name),
                        go_quoted(value));
  return '{' + text + '}';
}

/// Different alerts have different descriptions.
std::string describe_alert(const TestedAlert& alert) {
  return describe_map(alert.labels) +
         (alert.annotations.empty() ? "" : " with annotations " + describe_map(alert.annotations));
}

std::string describe_sample(const TestedSample& sample) {
  const SampleValue& value = sample.value;
  return to_selector(sample.labels) + ' ' +
         (value.is_histogram() ? to_notation(*value.histogram) : format_general(value.number, 21)) +
         (sample.empty_label.empty() ? "" : " with the empty label " + in_quotes(sample.empty_label));
}

/// Of a histogram's hint, only `gauge` counts: the others depend on how Prometheus cuts its chunks.
bool values_match(const SampleValue& a, const SampleValue& b, bool fuzzy) {
  if (a.is_histogram() != b.is_histogram()) return false;
  if (a.is_histogram())
    return *a.histogram == *b.histogram &&
           (a.histogram->hint == ResetHint::gauge) == (b.histogram->hint == ResetHint::gauge);
  return a.number == b.number || (fuzzy && std::nextafter(a.number, b.number) == b.number);
}

Millis last_eval_time(const UnitTest& test) {
  Millis last = 0;
  for (const AlertCheck& check : test.alert_checks) last = std::max(last, check.eval_time);
  for (const ExpressionCheck& check : test.expression_checks) last = std::max(last, check.eval_time);
  return last;
}

/// The rules of a file of tests, before their first evaluation.
struct RulesUnderTest {
  struct Place {
    std::size_t group;
    std::size_t rule;
  };
  std::vector<GroupEvaluator> groups;  ///< In the order of evaluation.
  std::map<std::string_view, std::vector<Place>> alerts;
  std::int64_t rule_count = 0;
};

/// As in promtool, groups that `group_eval_order` does not name rank with its first one. Ties keep the order of the files.
RulesUnderTest order_groups(const UnitTestFile& file, std::vector<RuleGroup> groups, UnitTestReport& report) {
  std::map<std::string_view, std::size_t> ranks;
  for (const TextInFile& name : file.group_eval_order) ranks.emplace(name.text, ranks.size());
  std::set<std::string_view> names;
  std::set<std::pair<std::size_t, std::size_t>> order;
  for (const RuleGroup& group : groups) {
    names.insert(group.name);
    const auto rank = ranks.find(group.name);
    order.emplace(rank == ranks.end() ? 0 : rank->second, order.size());
  }
  for (const TextInFile& name : file.group_eval_order)
    if (!names.contains(name.text))
      report.warnings.push_back(
          at_line(name.line, fmt::format("no rule file has a group named {}", in_quotes(name.text))));
  RulesUnderTest result;
  for (const auto& entry : order) {
    const std::vector<Rule>& all = result.groups.emplace_back(std::move(groups[entry.second])).group().rules;
    result.rule_count += static_cast<std::int64_t>(all.size());
    for (std::size_t i = 0; i < all.size(); ++i)
      if (all[i].kind == Rule::Kind::alerting) result.alerts[all[i].name].push_back({result.groups.size() - 1, i});
  }
  return result;
}

class UnitTestRun {
 public:
  UnitTestRun(const UnitTestFile& file, const UnitTest& test, const RulesUnderTest& under_test, UnitTestReport& report)
      : file_(file),
        test_(test),
        rules_(under_test),
        report_(report),
        groups_(under_test.groups),
        options_{.external_labels = test.external_labels, .external_url = test.external_url} {
    options_.query.subquery_step = file.evaluation_interval;
  }

  /// Lets a selector see a sample that is exactly as old as the lookback, as Prometheus 2 did.
  void include_lookback_edge() { ++options_.query.lookback; }

  /// Returns for each check, in the order in which they ran, whether it failed.
  std::vector<bool> run() {
    read_input();
    std::vector<bool> failed;
    std::multimap<Millis, const AlertCheck*> waiting;
    for (const AlertCheck& check : test_.alert_checks) waiting.emplace(check.eval_time, &check);
    const Millis last = last_eval_time(test_);
    for (Millis elapsed = 0; elapsed <= last; elapsed += file_.evaluation_interval) {
      if (stopped_.empty()) evaluate_at(elapsed);
      // An alert check sees the last evaluation that is not after its time.
      for (; !waiting.empty() && waiting.begin()->first < elapsed + file_.evaluation_interval;
           waiting.erase(waiting.begin())) {
        const std::size_t before = report_.failed.size();
        check_alerts(*waiting.begin()->second);
        failed.push_back(report_.failed.size() > before);
      }
    }
    for (const ExpressionCheck& check : test_.expression_checks) {
      const std::size_t before = report_.failed.size();
      check_expression(check);
      failed.push_back(report_.failed.size() > before);
    }
    if (!stopped_.empty() && test_.alert_checks.empty() && test_.expression_checks.empty())
      fail_check({.line = test_.line}, stopped_);
    return failed;
  }

 private:
  struct Feed {
    Labels labels;
    std::vector<NotedValue> values;
    std::size_t next = 0;
  };

  void read_input() {
    LabelsIndex seen;
    std::size_t total = 0;
    const auto wanted = static_cast<std::size_t>(
        std::min(last_eval_time(test_) / test_.interval + 1, static_cast<Millis>(kAllNotedValues)));
    for (const InputSeries& series : test_.input) {
      const std::string& text = series.values.text;
      auto values = parse_values(text, wanted);
      if (const auto* error = std::get_if<QueryError>(&values))
        refuse_at(series.values.line, "values: " + one_line(error->line(text), 500));
      Feed feed{series.labels, std::get<std::vector<NotedValue>>(std::move(values))};
      total += feed.values.size();
      if (total > kMaxUnitTestSamples)
        refuse_at(series.values.line,
                  fmt::format("found more than {} input values in one test, expected fewer", kMaxUnitTestSamples));
      if (const std::size_t number = seen.add(series.labels); number == feeds_.size()) {
        feeds_.push_back(std::move(feed));
      } else {
        report_.warnings.push_back(
            at_line(series.values.line,
                    fmt::format("these values replace the earlier ones of {}", shown_series(series.labels))));
        feeds_[number] = std::move(feed);
      }
    }
  }

  /// Input arrives only with an evaluation, as in promtool: no check sees a value that is later than the last evaluation.
  void evaluate_at(Millis elapsed) {
    const Millis last_due = elapsed / test_.interval;
    for (Feed& feed : feeds_) {
      for (; feed.next < feed.values.size() && static_cast<Millis>(feed.next) <= last_due; ++feed.next) {
        const NotedValue& noted = feed.values[feed.next];
        const Millis time = test_.start + static_cast<Millis>(feed.next) * test_.interval;
        if (noted.omitted) continue;
        const Appended appended = storage_.append(feed.labels, time, noted.value);
        if (appended == Appended::conflicting || appended == Appended::out_of_order)
          stopped_ = fmt::format("a rule has already written the input series {}", shown_series(feed.labels));
      }
    }
    for (GroupEvaluator& group : groups_) {
      group.evaluate(storage_, test_.start + elapsed, options_);
      for (std::size_t i = 0; i < group.group().rules.size() && stopped_.empty(); ++i)
        if (const std::string& error = group.state(i).error; !error.empty())
          stopped_ = fmt::format("the rule {} failed at {}: {}", in_quotes(group.group().rules[i].name),
                                 format_millis(elapsed), one_line(without_credentials(error), 1000));
    }
    if (storage_.sample_count() > kMaxUnitTestSamples)
      refuse_at(test_.line, fmt::format("this test stores more than {} samples, expected fewer", kMaxUnitTestSamples));
  }

  /// Without the reason.
  Finding finding(std::uint32_t line, std::string_view subject, Millis eval_time) const {
    const std::string test = test_.name.empty() ? "" : fmt::format(" in the test {}", in_quotes(test_.name));
    return {.line = line, .message = fmt::format("{} at {}{}: ", subject, format_millis(eval_time), test)};
  }
  /// The checks compare the real values, so this is where secrets leave.
  void fail_check(Finding failure, std::string_view reason) {
    failure.message += reason;
    const bool differed = failure.expected != failure.got;
    for (std::vector<std::string>* side : {&failure.expected, &failure.got})
      for (std::string& series : *side) series = series_without_secrets(series);
    if (differed && failure.expected == failure.got) failure.message += "; the difference is in a redacted value";
    report_.failed.push_back(std::move(failure));
  }

  void check_alerts(const AlertCheck& check) {
    Finding result = finding(check.line, "alert " + one_line(check.alertname, 100), check.eval_time);
    if (!stopped_.empty()) return fail_check(std::move(result), stopped_);
    const auto places = rules_.alerts.find(check.alertname);
    if (places == rules_.alerts.end()) return check_unknown_alert(check, std::move(result));
    std::multiset<std::string> expected;
    std::multiset<std::string> got;
    std::size_t pending = 0;
    for (const TestedAlert& alert : check.expected) expected.insert(describe_alert(alert));
    for (const RulesUnderTest::Place& place : places->second) {
      for (const Alert& alert : groups_[place.group].state(place.rule).alerts) {
        pending += alert.state == Alert::State::pending ? 1 : 0;
        if (alert.state != Alert::State::firing) continue;
        TestedAlert tested{.annotations = alert.annotations};
        for (const LabelPair& pair : alert.labels)
          if (pair.name != "alertname") tested.labels.emplace(pair.name, pair.value);
        got.insert(describe_alert(tested));
      }
    }
    std::set_difference(expected.begin(), expected.end(), got.begin(), got.end(), std::back_inserter(result.expected));
    std::set_difference(got.begin(), got.end(), expected.begin(), expected.end(), std::back_inserter(result.got));
    result.matched = got.size() - result.got.size();
    if (expected == got)
      ++report_.passed;
    else if (expected.size() == got.size())
      fail_check(std::move(result), "the labels or annotations differ");
    else
      fail_check(std::move(result),
                 fmt::format("expected {} firing, got {} firing and {} pending", expected.size(), got.size(), pending));
  }

  void check_unknown_alert(const AlertCheck& check, Finding result) {
    std::vector<std::string_view> names;
    for (const auto& entry : rules_.alerts) names.push_back(entry.first);
    const std::string hint = did_you_mean(check.alertname, names);
    if (!check.expected.empty()) return fail_check(std::move(result), "no rule has this name" + hint);
    ++report_.passed;
    report_.warnings.push_back(at_line(
        check.line, fmt::format("no rule is named {}, so this check cannot fail{}", in_quotes(check.alertname), hint)));
  }

  void check_expression(const ExpressionCheck& check) {
    Finding result =
        finding(check.line, "expression " + quoted_value_of_file(query_without_secrets(check.expr)), check.eval_time);
    if (!stopped_.empty()) return fail_check(std::move(result), stopped_);
    const OrError<Query> query = parse_query(check.expr);
    const auto* unparsed = std::get_if<QueryError>(&query);
    const OrError<QueryResult> answer =
        unparsed ? OrError<QueryResult>(*unparsed)
                 : instant_query(storage_, std::get<Query>(query), test_.start + check.eval_time, options_.query);
    if (const auto* error = std::get_if<QueryError>(&answer)) {
      result.message += one_line(without_credentials(error->line(check.expr)), 1000);
      result.feature = error->feature;
      (error->feature.empty() ? report_.failed : report_.skipped).push_back(std::move(result));
      return;
    }
    const QueryResult& got = std::get<QueryResult>(answer);
    if (got.type != ValueType::vector && got.type != ValueType::scalar)
      return fail_check(std::move(result),
                        fmt::format("the result is a {}, expected an instant vector or a scalar", name_of(got.type)));
    compare_samples(check.expected, got.series, std::move(result));
  }

  void compare_samples(const std::vector<TestedSample>& expected, const std::vector<Series>& got, Finding result) {
    std::multimap<Labels, SampleValue> unmatched;
    for (const Series& series : got) unmatched.emplace(series.labels, series.points.front().value);
    std::string_view hint;
    for (const TestedSample& sample : expected) {
      const auto partner = sample.empty_label.empty() ? unmatched.find(sample.labels) : unmatched.end();
      if (partner != unmatched.end() && values_match(sample.value, partner->second, file_.fuzzy_compare)) {
        unmatched.erase(partner);
        continue;
      }
      result.expected.push_back(describe_sample(sample));
      if (!sample.empty_label.empty())
        hint = "; no result has an empty label, so leave it out";
      else if (std::isnan(sample.value.number))
        hint = "; as in promtool, NaN equals nothing, so test that x != bool x is 1";
      else if (partner != unmatched.end() && values_match(sample.value, partner->second, true))
        hint = "; fuzzy_compare: true accepts a difference in the last bit";
    }
    for (const auto& [labels, value] : unmatched) result.got.push_back(describe_sample({labels, value}));
    result.matched = got.size() - result.got.size();
    if (result.expected.empty() && result.got.empty())
      ++report_.passed;
    else if (expected.size() == got.size())
      fail_check(std::move(result), fmt::format("the samples differ{}", hint));
    else
      fail_check(std::move(result), fmt::format("expected {} series, got {}", expected.size(), got.size()));
  }

  const UnitTestFile& file_;
  const UnitTest& test_;
  const RulesUnderTest& rules_;
  UnitTestReport& report_;
  std::vector<GroupEvaluator> groups_;
  EvaluationOptions options_;
  std::vector<Feed> feeds_;
  Storage storage_;
  std::string stopped_;  ///< Why evaluation ended early. Every check that is left fails with it.
};

/// A test with a failure runs a second time, to find the checks that fail only because a sample is exactly 5 minutes old.
void run_unit_test(const UnitTestFile& file, const UnitTest& test, const RulesUnderTest& under_test,
                   UnitTestReport& report) {
  std::size_t next_failure = report.failed.size();
  const std::vector<bool> failed = UnitTestRun(file, test, under_test, report).run();
  if (next_failure == report.failed.size()) return;
  UnitTestReport unused;
  UnitTestRun second(file, test, under_test, unused);
  second.include_lookback_edge();
  const std::vector<bool> failed_again = second.run();
  assert(failed.size() == failed_again.size());
  for (std::size_t i = 0; i < failed.size(); ++i) {
    if (!failed[i]) continue;
    std::string& message = report.failed[next_failure++].message;
    if (!failed_again[i])
      message += "; it would pass if a sample exactly 5m old counted, but Prometheus 3 excludes such a sample";
  }
}

void check_work(const UnitTestFile& file, std::int64_t rule_count) {
  std::int64_t left = kMaxUnitTestWork;
  for (const UnitTest& test : file.tests) {
    const std::int64_t times = last_eval_time(test) / file.evaluation_interval + 1;
    const std::int64_t each = 1 + rule_count + static_cast<std::int64_t>(test.input.size());
    if (times > left / each)
      refuse_at(test.line, fmt::format("with the {} evaluation times of this test, the file takes more than {} steps; "
                                       "use an earlier eval_time or a longer evaluation_interval",
                                       times, kMaxUnitTestWork));
    left -= times * each;
  }
}

void fail_if_empty(UnitTestReport& report) {
  if (report.passed == 0 && report.failed.empty() && report.skipped.empty())
    report.failed.push_back(
        {.message = "this file checks nothing: no test has an alert_rule_test or a promql_expr_test"});
}

}  // namespace

OrFileError<UnitTestReport> run_unit_tests(const UnitTestFile& file, std::vector<RuleGroup> groups) try {
  UnitTestReport report{.warnings = file.warnings};
  const RulesUnderTest under_test = order_groups(file, std::move(groups), report);
  check_work(file, under_test.rule_count);
  for (const UnitTest& test : file.tests) {
    if (test.alert_checks.empty() && test.expression_checks.empty())
      report.warnings.push_back(at_line(test.line, "this test checks nothing"));
    run_unit_test(file, test, under_test, report);
  }
  fail_if_empty(report);
  return report;
} catch (const FileError& error) {
  return error;
}

UnitTestReport skip_unit_tests(const UnitTestFile& file, const FileError& reason) {
  UnitTestReport report{.rules_skipped = true};
  for (const UnitTest& test : file.tests) {
    for (const AlertCheck& check : test.alert_checks)
      report.skipped.push_back({check.line, reason.message, reason.feature});
    for (const ExpressionCheck& check : test.expression_checks)
      report.skipped.push_back({check.line, reason.message, reason.feature});
  }
  fail_if_empty(report);
  return report;
}

}  // namespace netsplit::promql::rules
