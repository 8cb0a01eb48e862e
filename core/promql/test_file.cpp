#include "core/promql/test_file.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/ascii.h"
#include "core/promql/classic_conversion.h"
#include "core/promql/credentials.h"
#include "core/promql/format.h"
#include "core/promql/functions.h"
#include "core/promql/scanner.h"
#include "core/promql/test_case.h"
#include "core/text/credentials.h"
#include "core/text/plain_text.h"

namespace netsplit::promql {
namespace {

constexpr std::string_view kScriptSpaces = " \t\r\v\f";
/// Of the values and buckets that are loaded at one time, and of those that one case expects.
constexpr std::size_t kMaxScriptValues = 10'000'000;

/// A line of a test file, from which words are taken.
class ScriptLine {
 public:
  explicit ScriptLine(std::string_view text) : rest_(text.substr(0, text.find_last_not_of(kScriptSpaces) + 1)) {
    skip(0);
  }
  std::string_view rest() const { return rest_; }
  bool is_blank() const { return rest_.empty() || rest_[0] == '#'; }
  std::string_view word() const { return rest_.substr(0, rest_.find_first_of(kScriptSpaces)); }

  std::string_view take() {
    const std::string_view taken = word();
    skip(taken.size());
    return taken;
  }
  bool accept(std::string_view wanted) { return word() == wanted && accept_prefix(wanted); }
  bool accept_prefix(std::string_view prefix) {
    if (!rest_.starts_with(prefix)) return false;
    skip(prefix.size());
    return true;
  }
  [[noreturn]] void expected(std::string_view what) const {
    fail({}, fmt::format("found {}, expected {}", rest_.empty() ? "the end of the line" : in_quotes(word()), what));
  }
  void expect(std::string_view wanted) {
    if (!accept(wanted)) expected(in_quotes(wanted));
  }
  void expect_end() const {
    if (!rest_.empty()) expected("the end of the line");
  }
  Millis duration() {
    const std::optional<Millis> value = parse_millis(word());
    if (!value) expected("a duration such as 5m");
    take();
    return *value;
  }

 private:
  void skip(std::size_t bytes) {
    rest_.remove_prefix(std::min(rest_.find_first_not_of(kScriptSpaces, bytes), rest_.size()));
  }
  std::string_view rest_;
};

template <class T>
T value_or_fail(OrError<T> read) {
  if (auto* error = std::get_if<QueryError>(&read)) fail({}, std::move(error->message));
  return std::get<T>(std::move(read));
}

NotedSeries read_counted_series(std::string_view text, std::size_t& values) {
  NotedSeries series = value_or_fail(parse_series(text));
  for (const NotedValue& noted : series.values) {
    const Cow<Histogram>& h = noted.value.histogram;
    values += 1 + (h.empty() ? 0 : h->positive.size() + h->negative.size() + h->custom_bounds.size());
  }
  if (values > kMaxScriptValues)
    fail({}, fmt::format("the series have more than {} values and buckets", kMaxScriptValues));
  return series;
}

/// `from 0 to 5m step 1m`
void read_expected_steps(ScriptLine& line, TestCase& test) {
  line.expect("from");
  test.start = line.duration();
  line.expect("to");
  test.end = line.duration();
  line.expect("step");
  test.step = line.duration();
  if (test.end < test.start || test.step == 0)
    fail({}, "the range must not end before it starts, and its step must not be 0");
}

ExpectedMessage expected_pattern(std::string_view pattern) {
  auto compiled = Regex::compile_unanchored(pattern);
  if (const auto* why = std::get_if<std::string>(&compiled)) fail({}, "invalid regular expression: " + *why);
  return {std::string(pattern), std::get<Regex>(std::move(compiled))};
}

ExpectedMessage read_expected_message(ScriptLine& line) {
  if (line.accept_prefix("msg:")) return {std::string(line.rest())};
  if (line.accept_prefix("regex:")) return expected_pattern(line.rest());
  if (!line.rest().empty()) line.expected(R"("msg:", "regex:" or the end of the line)");
  return {};
}

/// What follows `expect`.
void read_expectation(ScriptLine& line, TestCase& test) {
  if (line.accept("fail")) {
    if (test.failure && test.failure->text) fail({}, "a case can expect only one failure");
    test.failure = read_expected_message(line);
  } else if (line.accept("warn")) {
    test.warnings.push_back(read_expected_message(line));
  } else if (line.accept("info")) {
    test.infos.push_back(read_expected_message(line));
  } else if (line.accept("string")) {
    Scanner scanner(line.rest());
    test.text = scanner.take_string();
    if (!scanner.at_end()) scanner.expected("the end of the line");
  } else {
    if (line.accept("no_warn")) {
      test.no_warning = true;
    } else if (line.accept("no_info")) {
      test.no_info = true;
    } else if (line.accept("ordered")) {
      test.ordered = true;
    } else if (!test.is_range && line.accept("range")) {
      line.expect("vector");
      read_expected_steps(line, test);
    } else {
      line.expected("fail, warn, no_warn, info, no_info, ordered, string, or range vector after an instant query");
    }
    line.expect_end();
  }
}

void read_expected_line(ScriptLine line, TestCase& test, std::size_t& values) {
  if (line.accept("expect")) return read_expectation(line, test);
  if (test.failure && line.accept("expected_fail_message")) {
    test.failure = {std::string(line.rest())};
  } else if (test.failure && line.accept("expected_fail_regexp")) {
    test.failure = expected_pattern(line.rest());
  } else if (const std::optional<double> number = parse_float(line.rest())) {
    if (test.scalar) fail({}, "a case can expect only one scalar");
    test.scalar = number;
  } else {
    test.series.push_back(read_counted_series(line.rest(), values));
    if (const std::string& name = test.series.back().empty_label; !name.empty())
      fail({}, fmt::format("the label {} is empty, which it is in no result; leave it out", in_quotes(name)));
  }
  if (test.scalar.has_value() + test.text.has_value() + !test.series.empty() > 1)
    fail({}, "a case expects a scalar, a string or series, not several of them");
}

/// The first line of a case. `command` is `eval`, or one of the older forms such as `eval_fail`.
TestCase read_eval_line(std::string_view command, ScriptLine line) {
  TestCase test{.ordered = command == "eval_ordered"};
  if (command == "eval_fail") test.failure = ExpectedMessage{};
  if (command == "eval_warn") test.warnings.emplace_back();
  if (command == "eval_info") test.infos.emplace_back();
  test.is_range = line.accept("range");
  if (test.is_range) {
    read_expected_steps(line, test);
  } else {
    if (!line.accept("instant")) line.expected(R"("instant" or "range")");
    if (line.accept("at")) test.start = test.end = line.duration();
  }
  test.query = line.rest();
  return test;
}

bool is_test_command(std::string_view name) {
  return name == "load" || name == "load_with_nhcb" || name == "clear" || name == "eval" || name == "eval_fail" ||
         name == "eval_warn" || name == "eval_info" || name == "eval_ordered";
}

class TestFileRunner {
 public:
  explicit TestFileRunner(std::string_view text) {
    for (std::size_t from = 0; from < text.size();) {
      const std::size_t end = std::min(text.find('\n', from), text.size());
      lines_.emplace_back(text.substr(from, end - from));
      from = end + 1;
    }
  }

  TestReport run() {
    for (; at_ < lines_.size(); ++at_) {
      if (lines_[at_].is_blank()) continue;
      try {
        command();
      } catch (const QueryError& error) {
        report_.failed.push_back({line_number(), error.message});
        while (has_body_line()) ++at_;
      }
    }
    if (report_.passed == 0 && report_.failed.empty() && report_.skipped.empty())
      report_.failed.push_back({0, "the file has no eval command, so nothing was tested"});
    return std::move(report_);
  }

 private:
  int line_number() const { return static_cast<int>(at_) + 1; }
  /// A command's lines end at a blank line or a comment.
  bool has_body_line() const { return at_ + 1 < lines_.size() && !lines_[at_ + 1].is_blank(); }

  void command() {
    ScriptLine line = lines_[at_];
    const std::string name = lower_case(line.word());
    if (!is_test_command(name))
      line.expected("load, eval or clear; a blank line or a comment ends the lines of the command before it");
    line.take();
    if (name.starts_with("eval")) return eval(read_eval_line(name, line));
    if (name != "clear") return load(line, name == "load_with_nhcb");
    storage_ = {};
    with_start_times_ = {};
    loaded_ = 0;
  }

  void load(ScriptLine line, bool converts_classic) {
    const Millis interval = line.duration();
    line.expect_end();
    const std::size_t first = at_;
    LabelsIndex index;
    std::vector<Series> all;
    while (has_body_line()) {
      const ScriptLine& body = lines_[++at_];
      if (body.word().ends_with("@st")) {
        with_start_times_.add(value_or_fail(parse_labels(body.word().substr(0, body.word().size() - 3))));
        continue;
      }
      NotedSeries noted = read_counted_series(body.rest(), loaded_);
      const std::size_t number = index.add(noted.labels);
      all.resize(index.size());
      all[number] = timed(std::move(noted), interval);  // As in Prometheus, the later of two lines for a series counts.
    }
    if (converts_classic)
      for (Series& native : value_or_fail(convert_classic_histograms(all))) all.push_back(std::move(native));
    for (const Series& series : all) store(series, static_cast<int>(first) + 1);
  }

  static Series timed(NotedSeries noted, Millis interval) {
    if (interval > 0 && static_cast<Millis>(noted.values.size()) > kMaxTime / interval)
      fail({}, "the series is too long");
    Series series{noted.labels};
    for (std::size_t i = 0; i < noted.values.size(); ++i) {
      SampleValue& value = noted.values[i].value;
      if (value.is_histogram())
        if (const std::string why = why_invalid(*value.histogram); !why.empty()) fail({}, "invalid histogram: " + why);
      if (!noted.values[i].omitted) series.points.push_back({static_cast<Millis>(i) * interval, std::move(value)});
    }
    return series;
  }

  void store(const Series& series, int line) {
    const SeriesId id = storage_.add_series(series.labels);
    for (const Point& point : series.points) {
      const Appended outcome = storage_.append(id, point.time, point.value);
      if (outcome == Appended::stored || outcome == Appended::repeated) continue;
      const std::string message =
          fmt::format("{} already has a sample at {} or later; put clear before this load",
                      series_without_secrets(to_selector(series.labels)), format_millis(point.time));
      return report_.failed.push_back({line, one_line(message, kLongestFinding)});
    }
  }

  void eval(TestCase test) {
    const int line = line_number();
    std::size_t values = 0;
    while (has_body_line()) {
      // No series can follow a scalar or an error's text, so the next command needs no blank line before it.
      if ((test.scalar || (test.failure && test.failure->text)) && is_test_command(lines_[at_ + 1].word())) break;
      read_expected_line(lines_[++at_], test, values);
    }
    const OrError<Query> parsed = parse_query(test.query);
    const auto* error = std::get_if<QueryError>(&parsed);
    if (error && !error->feature.empty()) return report_.skipped.push_back({line, error->message, error->feature});
    if (!error && needs_start_times(std::get<Query>(parsed)))
      return report_.skipped.push_back(
          {line, "start timestamps are experimental in Prometheus (use-start-timestamps) and are not supported",
           "use-start-timestamps"});
    const std::string why = check_test_case(test, parsed, storage_);
    if (why.empty())
      ++report_.passed;
    else
      report_.failed.push_back(
          {line, one_line(one_line(query_without_secrets(test.query), 120) + ": " + without_credentials(why),
                          kLongestFinding)});
  }

  /// Whether one of the functions that would use start timestamps reads a series that was given some.
  bool needs_start_times(const Query& query) const {
    if (with_start_times_.size() == 0) return false;
    for (const Expr* node : nodes_of(query.root())) {
      const std::string_view name = node->function ? node->function->name : "";
      if (name != "rate" && name != "irate" && name != "increase" && name != "resets") continue;
      if (node->args[0].kind != Expr::Kind::selector) continue;
      for (const SeriesId id : storage_.select(node->args[0].matchers))
        if (with_start_times_.find(storage_.labels(id)) != LabelsIndex::kNone) return true;
    }
    return false;
  }

  static constexpr std::size_t kLongestFinding = 900;

  std::vector<ScriptLine> lines_;
  std::size_t at_ = 0;
  Storage storage_;
  LabelsIndex with_start_times_;
  std::size_t loaded_ = 0;
  TestReport report_;
};

}  // namespace

TestReport run_test_file(std::string_view text) { return TestFileRunner(text).run(); }

}  // namespace netsplit::promql
