// The table of protocols side by side: what is counted is what the papers say, and a verdict is that of its own row.
#include "core/timeline/scoreboard.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/scenario/run.h"
#include "core/timeline/score_text.h"
#include "tests/thorough.h"

namespace netsplit::scoreboard_test {
namespace {

Scenario comparing(std::string_view protocols, std::int64_t servers, std::string_view fault,
                   std::string_view latency = "10ms") {
  auto read = load_scenario(fmt::format(R"({{"version": 1, "until": "{}", "defaults": {{"disk": {{"sync": "1ms"}}}},
        "network": {{"default": {{"latency": "{}"}}}},
        "compare": {{"protocols": [{}], "servers": {}, "fault": "{}", "at": "5s", "for": "4s"}}}})",
                                        fault == "none" ? "6s" : "11s", latency, protocols, servers, fault),
                            "lab");
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  return std::get<Scenario>(std::move(read));
}

std::vector<Score> scores_of(const Scenario& scenario) {
  Scoreboard board(scenario, *side_by_side_in(scenario.text));
  ScenarioRun run(scenario, {}, scenario.until, &board);
  while (!run.advance(1'000'000)) {}
  while (board.judge(1'000'000)) {}
  return board.scores(run.world().now());
}

Score score_of(const Contender& contender, std::int64_t servers, std::string_view fault,
               std::string_view latency = "10ms") {
  return scores_of(
      comparing(fmt::format(R"({{"role": "{}"}}, {{"role": "abd.server", "name": "other"}})", contender.role), servers,
                fault, latency))[0];
}

}  // namespace

TEST_CASE("what is counted for a decision is what its formula says, for several numbers of servers", "[lab][full]") {
  for (const Contender& contender : contenders()) {
    if (!contender.cost) continue;
    for (const std::int64_t n : {4, 3, 5, 7, 9}) {
      for (const std::string_view latency : {"10ms", "1ms", "50ms"}) {
        if (thorough(0, 1) == 1 && (n != 4 || latency != "10ms")) continue;
        INFO(contender.title << " with " << n << " servers and " << latency);
        const Score score = score_of(contender, n, "none", latency);
        REQUIRE(score.counted);
        CHECK(score.counted->messages == score.formula->messages.value);
        CHECK(score.counted->delays == score.formula->delays.value);
        CHECK(score.counted->disk_writes == score.formula->disk_writes.value);
        CHECK_FALSE(score.without_service);
      }
    }
  }
}

TEST_CASE("every protocol that can be compared decides under every fault", "[lab][full]") {
  for (const Contender& contender : contenders())
    for (std::size_t fault = 1; fault <= static_cast<std::size_t>(thorough(4, 1)); ++fault) {
      if (is_database(contender)) continue;
      INFO(contender.title << ", " << SideBySide::kFaults[fault]);
      const Score score = score_of(contender, 5, SideBySide::kFaults[fault]);
      CHECK(score.decisions > 0);
      CHECK(score.without_service > Duration{});
      CHECK(score.verdict != checkers::Answer::unknown);
    }
}

TEST_CASE("the loss of a leader costs an election, and that of a follower nothing", "[lab][full]") {
  const auto gap = [](std::string_view fault) {
    return *scores_of(comparing(R"({"role": "raft.server", "config": {"election_timeout_min": "1s",
                                    "election_timeout_max": "1200ms"}}, {"role": "abd.server"})",
                                5, fault))[0]
                .without_service;
  };
  CHECK(gap("crash_follower") == ms(41));  // four ways of 10 ms, and a disk
  CHECK(gap("crash_leader") > ms(800));
  CHECK(gap("crash_leader") < ms(2000));
}

TEST_CASE("a broken claim is in the row of the protocol that broke it", "[lab][full]") {
  const auto scores = scores_of(
      comparing(R"({"role": "raft.server"}, {"role": "primary.server"}, {"role": "abd.server"})", 3, "pause_leader"));
  CHECK(scores[0].verdict == checkers::Answer::holds);
  CHECK(scores[1].verdict == checkers::Answer::broken);
  CHECK(scores[2].verdict == checkers::Answer::holds);
  CHECK(cells_of(scores[1]).back().text.starts_with("broken: "));
}

TEST_CASE("the table follows a timeline to the moment shown, and comes to the same as in a plain run", "[lab][full]") {
  const Scenario scenario = comparing(R"({"role": "raft.server"}, {"role": "chain.server"})", 3, "crash_leader");
  Timeline timeline(scenario.spec, {scenario.limits(scenario.until)});
  Scoreboard board(scenario, *side_by_side_in(scenario.text));
  const auto at = [&](Time moment) {
    while (!timeline.seek(moment, 100'000)) {}
    REQUIRE(board.follow(timeline));
    while (board.judge(1'000'000)) {}
    return board.scores(moment);
  };
  CHECK_FALSE(at(1s)[0].counted);
  CHECK(cells_of(at(4s)[0])[2].whole() == "4 (2(n-1) = 4)");
  CHECK(score_json(at(scenario.until)) == score_json(scores_of(scenario)));
  while (!timeline.seek(3s, 100'000)) {}
  CHECK_FALSE(board.follow(timeline));
}

}  // namespace netsplit::scoreboard_test
