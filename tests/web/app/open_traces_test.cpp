// Traces, dropped on the page: they run as a system, and its lesson has the report and the sliders.
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "tests/traces/made_traces.h"
#include "tests/traces/sample_files.h"
#include "tests/web/app/hands.h"

namespace netsplit::open_traces_test {
namespace {

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

/// Goes through the lesson until a step has these words.
bool go_to(Desk& desk, const std::string& words) {
  for (int step = 0; step < 30; ++step) {
    desk.app->learn("go." + std::to_string(step), "");
    desk.arrive();
    desk.rest(3);
    if (has(desk.page.lesson, words)) return true;
  }
  return false;
}

}  // namespace

TEST_CASE("dropped traces run, with their report, and the page keeps no value of theirs", "[traces]") {
  Desk desk;
  REQUIRE(desk.app->files().open_anything(test::sample_traces("jaeger.json"), "export.json"));
  desk.rest(3);
  CHECK(has(desk.state("notice"), "1 trace, 5 spans, 2 services"));
  CHECK(go_to(desk, "median 55 ms / 55"));
  CHECK(go_to(desk, "retried 1 call"));
  CHECK(go_to(desk, "at least 5 ms behind"));
  for (const auto& [name, kept] : desk.page.notes) CHECK_FALSE(has(kept, "hunter2"));
}

TEST_CASE("a dropped configuration of a collector is answered with what to do instead", "[traces]") {
  Desk desk;
  CHECK_FALSE(desk.app->files().open_anything("receivers:\n  otlp:\nexporters:\n  debug:\nservice:\n  pipelines:\n",
                                              "otel.yaml"));
  desk.rest(3);
  CHECK(has(desk.state("notice"), "OpenTelemetry Collector"));
}

TEST_CASE("a slider changes the assumed number of replicas", "[traces]") {
  Desk desk;
  REQUIRE(desk.app->files().open_anything(test::sample_traces("jaeger.json"), "export.json"));
  REQUIRE(go_to(desk, "Assumed for stock"));
  CHECK_FALSE(has(desk.app->probe("nodes"), "stock3"));
  desk.app->learn("slide.0", "3");
  desk.arrive();
  desk.rest(3);
  CHECK(has(desk.app->probe("nodes"), "stock3"));
}

TEST_CASE("the page takes 100,000 spans, and sends more to the command line", "[traces]") {
  test::MadeTraces made;
  for (; made.spans < 100'000; made.next_trace(2'000'000)) made.add({0, "api", "GET /", "SERVER", 0, 1'000});
  Desk desk;
  CHECK(desk.app->files().open_anything(made.text, "many.jsonl"));
  made.add({0, "api", "GET /", "SERVER", 0, 1'000});
  CHECK_FALSE(desk.app->files().open_anything(made.text, "more.jsonl"));
  desk.rest(3);
  CHECK(has(desk.state("notice"), "netsplit import"));
}

}  // namespace netsplit::open_traces_test
