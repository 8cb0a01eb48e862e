// Databases side by side: where their nodes stand, what their rows say, and what is said of mistakes.
#include "core/timeline/database_tally.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/scenario/run.h"
#include "core/timeline/score_text.h"
#include "tests/thorough.h"

namespace netsplit::database_tally_test {
namespace {

constexpr std::string_view kTwo = R"({"role": "postgres.server"}, {"role": "mysql.server"})";
constexpr std::string_view kZones = R"("places": [{"zone": "a"}, {"zone": "b"}, {"zone": "c"}])";

std::string comparing(std::string_view protocols, std::string_view more, std::string_view beside = R"("until": "4s")") {
  return fmt::format(R"({{"version": 1, {}, "compare": {{"protocols": [{}], "servers": 3, {}}}}})", beside, protocols,
                     more);
}

Scenario loaded(const std::string& text) {
  auto read = load_scenario(text, "lab");
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  return std::get<Scenario>(std::move(read));
}

std::vector<Score> scores_of(const std::string& text) {
  const Scenario scenario = loaded(text);
  Scoreboard board(scenario, *side_by_side_in(text));
  ScenarioRun run(scenario, {}, scenario.until, &board);
  while (!run.advance(1'000'000)) {}
  while (board.judge(20'000)) {}
  return board.scores(run.world().now());
}

TEST_CASE("compared databases have their clients' latency from each place, and a written link has the last word",
          "[lab][full]") {
  const auto scores = scores_of(comparing(
      R"({"role": "postgres.server", "config": {"wake_up": "0s"}}, {"role": "mysql.server"})",
      R"("places": [{"region": "us", "zone": "a"}, {"region": "us", "zone": "b"}, {"region": "eu", "zone": "a"}],
               "in_zone": "1ms", "workload": {"workload": "steps", "steps": [{"do": "add", "key": "x"}], "isolation": "read_committed",
               "think_time": "500ms"})",
      R"("until": "8s", "network": {"links": [{"from": "postgres-client3", "to": "region=us", "latency": "20ms"}]})"));
  // Three round trips.
  CHECK(cells_of(scores[0])[3].text == "6 ms to 120 ms");
  CHECK(cells_of(scores[1])[3].text == "6 ms to 240 ms");
  CHECK(cells_of(scores[0])[4].text == "-");
  CHECK(cells_of(scores[0])[6].whole() == "holds: Read Committed");
  CHECK_FALSE(scores[0].without_service);
  CHECK(score_table(scores).starts_with("  database    commits  aborts  write latency"));
  CHECK(score_json(scores).find(R"("write_latency":{"nearest_ns":6000000,"farthest_ns":120000000})") !=
        std::string::npos);
}

TEST_CASE("a database's row tells of a level that holds while the workload's rule breaks", "[lab][full]") {
  const auto scores = scores_of(comparing(
      R"({"role": "postgres.server", "config": {"default_transaction_isolation": "repeatable_read"}},
         {"role": "postgres.server", "name": "strict", "config": {"default_transaction_isolation": "serializable"}})",
      R"("places": [{"zone": "a"}], "workload": {"workload": "on_call", "keys": 2, "clients": 4, "isolation": "default",
         "think_time": {"uniform": ["0ms", "50ms"]}})"));
  CHECK(cells_of(scores[0])[6].whole() == "broken: Shift Covered (holds: Snapshot Isolation)");
  CHECK(cells_of(scores[1])[6].whole() == "holds: Serializability");
  CHECK(scores[1].database->aborts > 0);
}

TEST_CASE("a zone that goes down stops a database whose only primary is there", "[lab][full]") {
  const auto gap = [](std::string_view zone) {
    const std::string more =
        fmt::format(R"({}, "fault": "zone_down", "down": "{}", "at": "3s", "for": "2s")", kZones, zone);
    return scores_of(comparing(kTwo, more, R"("until": "6s")"))[0].without_service.value();
  };
  CHECK((gap("a") >= 2s && gap("a") < 3s));
  CHECK(gap("b") < 300ms);
}

TEST_CASE("every database that can be compared commits, and keeps its promise under every fault", "[lab]") {
  for (const Contender& contender : contenders())
    for (const char* fault : {"zone_down", "crash_leader", "cut_off_leader", "pause_leader", "crash_follower"}) {
      if (!is_database(contender) || (thorough(0, 1) == 1 && fault[0] != 'z')) continue;
      INFO(contender.title << ", " << fault);
      const Score score = scores_of(
          comparing(fmt::format(R"({{"role": "{}"}}, {{"role": "mysql.server", "name": "other"}})", contender.role),
                    fmt::format(R"({}, "fault": "{}", "at": "3s", "for": "1s", "workload": {{"think_time": "200ms"}})",
                                kZones, fault),
                    R"("until": "6s")"))[0];
      CHECK(score.database->write_latency);
      CHECK(score.without_service > Duration{});
      CHECK(cells_of(score)[6].whole().starts_with("holds: "));
    }
}

TEST_CASE("stores can be spread over places, too", "[lab][full]") {
  const std::string text = comparing(R"({"role": "raft.server"}, {"role": "chain.server"})",
                                     fmt::format(R"({}, "fault": "crash_leader", "at": "3s")", kZones));
  const Scenario scenario = loaded(text);
  CHECK((scenario.spec.hosts[1].name == "raft2" && scenario.spec.hosts[1].zone == "b"));
  const Score raft = scores_of(text)[0];
  CHECK((raft.counted.value().messages == 4 && raft.without_service > 100ms && !raft.database));
}

TEST_CASE("a mistake in a comparison of databases is told at its place there", "[lab][full]") {
  const std::pair<std::string, const char*> wrong[] = {
      {comparing(R"({"role": "raft.server"}, {"role": "mysql.server"})", kZones),
       R"(/compare/protocols/1: found "mysql.server" beside "raft.server", expected only databases or none)"},
      {comparing(R"({"role": "raft.server"}, {"role": "abd.server"})", R"("workload": {})"),
       "/compare/workload: found a workload"},
      {comparing(R"({"role": "raft.server"}, {"role": "two_phase.participant"})", kZones),
       R"(/compare: found "places" with)"},
      {comparing(kTwo, R"("workload": 3)"), "/compare/workload: found no object"},
      {comparing(kTwo, R"("workload": {"key_prefix": "a"})"), "/compare/workload/key_prefix: "},
      {comparing(kTwo, R"("workload": {"kees": 3})"), "/compare/workload/kees: found an unknown field"},
      {comparing(kTwo, R"("workload": {"workload": "steps", "steps": [{"do": "wait"}]})"),
       "/compare/workload/steps/0/for: "},
      {comparing(kTwo, R"("workload": {"workload": "steps", "steps": {"a": 1}})"), "/compare/workload/steps: "},
      {comparing(R"({"role": "mysql.server"}, {"role": "postgres.server", "config": {"a": 1}})", kZones),
       "/compare/protocols/1/config/a: "},
      {comparing(kTwo, R"("places": [{}])"), "/compare/places/0: found no place"},
      {comparing(kTwo, R"("places": [{"zone": "a\""}])"), "/compare/places/0: found the name"},
      {comparing(kTwo, R"("places": [{"zone": "a"}, {"region": "b"}])"), "/compare/places/1: found other fields"},
      {comparing(kTwo, R"("places": [{"zone": "a", "clients": false}])"), "/compare: found no place with clients"},
      {comparing(kTwo, fmt::format(R"({}, "fault": "region_down")", kZones)),
       R"(/compare: found the fault "region_down")"},
      {comparing(kTwo, fmt::format(R"({}, "fault": "zone_down", "down": "d")", kZones)),
       R"(/compare: found "d" as "down")"},
      {comparing(
           kTwo,
           R"("places": [{"zone": "a"}, {"zone": "b"}, {"zone": "c"}, {"zone": "d"}], "fault": "zone_down", "down": "d")"),
       "/compare/down: found a place without servers"},
      {comparing(kTwo, kZones, R"("network": {"links": [{"from": "*", "to": "*", "latency": 3}]})"),
       "/network/links/0/latency: "},
      {comparing(kTwo, kZones, R"("network": {"links": 3})"), "/network/links: "},
      {comparing(kTwo, kZones, R"("network": 3)"), "/network: "},
  };
  for (const auto& [text, told] : wrong) {
    const auto read = load_scenario(text, "lab");
    INFO(text);
    REQUIRE(std::holds_alternative<InputError>(read));
    INFO(std::get<InputError>(read).line());
    CHECK(std::get<InputError>(read).line().starts_with(told));
  }
}

}  // namespace
}  // namespace netsplit::database_tally_test
