// An objective about clients passes or fails only if a request fell into its window.
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/search/trial.h"
#include "core/timeline/assessment.h"

namespace netsplit::empty_window_test {
namespace {

using search::Status;

/// The users ask until 4 s, and the run ends at 10 s.
Status status_of(std::string_view measure, std::string_view window, std::string_view limit,
                 std::string_view faults = "", std::string_view timeout = "1s") {
  const auto scenario = std::get<Scenario>(load_scenario(fmt::format(R"({{"version": 2, "until": "10s", "nodes": [
      {{"name": "users", "role": "service.client", "config": {{"servers": "web", "rate": 20, "stop": "4s", "timeout": "{}"}}}},
      {{"name": "web", "role": "service", "config": {{"steps": [{{"time": "5ms"}}]}}}}], "faults": [{}],
      "expect": {{"objectives": [{{"name": "Goal", "{}": {{{}}}, {}}}]}}}})",
                                                                     timeout, faults, measure, window, limit),
                                                         "window"));
  search::Trial trial(scenario, {}, scenario.until);
  while (!trial.advance(100'000)) {}
  const Status status = search::assess(trial).status();
  CHECK(unjudged_objectives(trial.world()).size() == (status == Status::unknown ? 1u : 0u));
  return status;
}

}  // namespace

TEST_CASE("an objective whose window has no request is unknown, whatever it measures", "[objective]") {
  for (const std::string_view measure : {"errors", "latency", "gap", "unserved", "downtime"}) {
    INFO(measure);
    const std::string_view limit = measure == "errors" ? R"("at_most": "1 %")" : R"("at_most": "1s")";
    CHECK(status_of(measure, "", limit) == Status::holds);
    CHECK(status_of(measure, R"("from": "3s")", limit) == Status::holds);
    const std::string_view crash = R"({"at": "1s", "do": "crash", "node": "web"})";
    CHECK(status_of(measure, "", limit, crash) == Status::violated);
    for (const std::string_view window : {R"("from": "30s")", R"("from": "10s")", R"("from": "3s", "to": "2s")"}) {
      INFO(window);
      CHECK(status_of(measure, window, limit) == Status::unknown);
      CHECK(status_of(measure, window, limit, R"({"at": "1s", "do": "pause", "node": "web"})") == Status::unknown);
    }
    CHECK(status_of(measure, R"("from": "6s")", limit) == Status::unknown);
    CHECK(status_of(measure, R"("from": "2s")", limit, R"({"at": "1s", "do": "crash", "node": "users"})") ==
          Status::unknown);
  }
}

TEST_CASE("an objective is not met while so many requests hang that their failure would break it", "[objective]") {
  const std::string_view pause = R"({"at": "2s", "do": "pause", "node": "web"})";
  CHECK(status_of("errors", "", R"("at_most": "1 %")", pause, "30s") == Status::unknown);
  CHECK(status_of("downtime", "", R"("at_most": "1s")", pause, "30s") == Status::unknown);
  CHECK(status_of("errors", R"("from": "3s")", R"("at_most": "1 %")", pause, "30s") == Status::unknown);
  CHECK(status_of("errors", "", R"("at_most": "90 %")", pause, "30s") == Status::holds);
  CHECK(status_of("latency", "", R"("at_most": "1s")", pause, "30s") == Status::violated);
  // Requests are always under way, and those are not late.
  CHECK(status_of("errors", R"("to": "3s")", R"("at_most": "0 %")", "", "30s") == Status::holds);
}

TEST_CASE("hanging requests count although their client crashes, or their limit lies beyond the run", "[objective]") {
  const std::string pause = R"({"at": "2s", "do": "pause", "node": "web"})";
  const std::string crash = R"({"at": "3s", "do": "crash", "node": "users"})";
  for (const std::string_view measure : {"errors", "latency", "downtime"}) {
    INFO(measure);
    const std::string_view limit = measure == "errors" ? R"("at_most": "1 %")" : R"("at_most": "500ms")";
    CHECK(status_of(measure, "", limit, pause + ',' + crash, "30s") == Status::unknown);
    CHECK(status_of(measure, "", limit, crash, "30s") == Status::holds);
  }
  CHECK(status_of("errors", "", R"("at_most": "90 %")", pause + ',' + crash, "30s") == Status::holds);
  CHECK(status_of("latency", "", R"("at_most": "20s")", pause, "30s") == Status::unknown);
  CHECK(status_of("gap", "", R"("at_most": "20s")", R"({"at": "0s", "do": "pause", "node": "web"})", "30s") ==
        Status::unknown);
}

}  // namespace netsplit::empty_window_test
