#include "core/promql/test_file.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/corpora.h"

namespace netsplit::promql::test_file_test {
namespace {

/// The only failure of a file that loads two series before `rest`.
std::string failure(const std::string& rest) {
  const TestReport report = run_test_file("load 1m\n a 1 2\n b{x=\"y\"} {{count:1 buckets:[1]}}\n\n" + rest);
  REQUIRE(report.failed.size() == 1);
  CHECK(report.skipped.empty());
  return fmt::format("{}: {}", report.failed[0].line, report.failed[0].message);
}

struct Totals {
  int files = 0;
  int passed = 0;
  int skipped = 0;
};

/// Runs the folder's test files. No case may fail.
Totals run_folder(const std::string& folder) {
  Totals totals;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    if (entry.path().extension() != ".test") continue;
    std::ostringstream text;
    text << std::ifstream(entry.path()).rdbuf();
    const TestReport report = run_test_file(text.str());
    for (const TestReport::Finding& finding : report.failed)
      FAIL_CHECK(fmt::format("{}:{}: {}", entry.path().string(), finding.line, finding.message));
    ++totals.files;
    totals.passed += report.passed;
    totals.skipped += static_cast<int>(report.skipped.size());
  }
  return totals;
}

TEST_CASE("Every case of our own PromQL test files passes", "[promql]") {
  const Totals totals = run_folder(NETSPLIT_SOURCE_DIR "/tests/promql");
  CHECK(totals.files >= 3);
  CHECK(totals.skipped == 0);
}

TEST_CASE("Prometheus' own test files pass, except for experimental features", "[promql]") {
  const Totals totals = run_folder(corpus_folder("promql"));
  CHECK(totals.passed + totals.skipped >= 1746);
  CHECK(totals.passed >= 1375);
}

TEST_CASE("A PromQL test file fails for each way in which an answer can differ", "[promql]") {
  CHECK(failure("eval instant at 1m a\n a 2.001") == "5: a: a: found 2, expected 2.001");
  CHECK(failure("eval instant at 1m a") == "5: a: found a 2, which is not expected");
  CHECK(failure("eval instant at 1m c\n c 1") == "5: c: the expected series c is missing");
  CHECK(failure("eval range from 0 to 1m step 1m a\n a 1 _") == "5: a: a at 1m: found 2, expected no value");
  CHECK(failure("eval range from 0 to 1m step 1m a\n a _ 2") == "5: a: a at 0s: found 1, expected no value");
  CHECK(failure("eval instant at 0 1\n 2") == "5: 1: found 1, expected 2");
  for (const char* wrong :
       {"eval instant at 0 a\n a 1 2", "eval instant at 0 a\n 1", "eval instant at 0 1", "eval instant at 0 ''",
        "eval instant at 0 'a'\n expect string 'b'", "eval instant at 0 b\n b{x=\"y\"} 0",
        "eval instant at 0 b\n b{x=\"y\"} {{count:1 offset:1 buckets:[1]}}",
        "eval instant at 0 b\n b{x=\"y\"} {{count:1 buckets:[1] counter_reset_hint:gauge}}",
        "eval instant at 0 a\n expect warn\n a 1", "eval instant at 0 b + 1\n expect no_info",
        "eval instant at 0 b + 1\n expect info msg: another", "eval_fail instant at 0 a\n a 1",
        "eval instant at 0 topk(NaN, a)\n expect fail regex: ^another",
        "eval_ordered instant at 0 sort(a or vector(2))\n {} 2\n a 1"}) {
    INFO(wrong);
    CHECK(failure(wrong).starts_with("5: "));
  }
}

TEST_CASE("A PromQL test file that cannot be read, or tests nothing, does not pass", "[promql]") {
  CHECK(failure("") == "0: the file has no eval command, so nothing was tested");
  CHECK(failure("eval instant at soon a") == "5: found \"soon\", expected a duration such as 5m");
  CHECK(failure("eval instant at 0 a\n expect wonders\n a 1").starts_with("6: found \"wonders\""));
  CHECK(failure("eval instant at 0 +a * 1\n {x=\"\"} 1").starts_with("6: the label \"x\" is empty"));
  CHECK(failure("evaluate a").starts_with("5: found \"evaluate\", expected load, eval or clear"));
  CHECK(failure("load 1m\n a 5").starts_with("5: a already has a sample at 0s or later"));
  CHECK(failure("load 1m\n c {{count:-1}}").starts_with("6: invalid histogram"));
  CHECK(failure("load_with_nhcb 1m\n c_bucket{le=\"1\"} 2\n c_count 1").starts_with("7: the counts of c"));
  // A mistyped query is not the failure that the case expects.
  CHECK(failure("eval instant at 0 sun(a)\n expect fail").starts_with("5: sun(a): the query failed at 1:1"));
}

TEST_CASE("A PromQL test file skips experimental features by name, and nothing else", "[promql]") {
  const TestReport report = run_test_file(
      "load 1m\n a@st -1m -1m\n a 1 2\n\n"
      "eval instant at 1m limitk(1, a)\n\n"
      "eval instant at 1m resets(a[2m])\n\n"
      "eval instant at 1m 1\n 1\n"
      "eval instant at 1m a\n a 2\n");
  CHECK(report.passed == 2);
  CHECK(report.failed.empty());
  REQUIRE(report.skipped.size() == 2);
  CHECK(report.skipped[0].feature == "promql-experimental-functions");
  CHECK(report.skipped[1].feature == "use-start-timestamps");
  CHECK(report.skipped[1].line == 7);
  CHECK(failure("eval instant at 0 limitk(1, a) +").starts_with("5: "));
  CHECK(failure("eval instant at 0 limitk(1, a)\n a{ 1").starts_with("6: "));
}

}  // namespace
}  // namespace netsplit::promql::test_file_test
