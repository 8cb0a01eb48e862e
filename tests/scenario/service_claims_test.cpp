#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/scenario/run.h"

// Claims about how clients were served, for every kind of client.
namespace netsplit::service_claims_test {
namespace {

/// A client "c" of a server "s", and whatever else there has to be.
struct Kind {
  std::string_view role;
  std::string_view nodes;
};
constexpr Kind kKinds[] = {
    {"kv.client", R"({"name": "s", "role": "raft.server"}, {"name": "c", "role": "kv.client"})"},
    {"kv.probe", R"({"name": "s", "role": "raft.server"}, {"name": "c", "role": "kv.probe"})"},
    {"kv.counter", R"({"name": "s", "role": "raft.server"}, {"name": "c", "role": "kv.counter"})"},
    {"kv.doctor", R"({"name": "s", "role": "raft.server"}, {"name": "c", "role": "kv.doctor"})"},
    {"service.client", R"({"name": "s", "role": "service"}, {"name": "c", "role": "service.client"})"},
    {"queue.producer", R"({"name": "s", "role": "queue.broker"}, {"name": "c", "role": "queue.producer"})"},
    {"queue.consumer", R"({"name": "s", "role": "queue.broker"}, {"name": "p", "role": "queue.producer"},
                          {"name": "c", "role": "queue.consumer"})"},
    {"cdn.reader", R"({"name": "s", "role": "cdn.origin"}, {"name": "c", "role": "cdn.reader"})"},
    {"payment.customer", R"({"name": "s", "role": "payment.shop", "config": {"provider": "bank", "mailer": "mail"}},
                            {"name": "bank", "role": "payment.provider"}, {"name": "mail", "role": "payment.provider"},
                            {"name": "c", "role": "payment.customer"})"},
    {"lock.client", R"({"name": "s", "role": "lock.server"}, {"name": "page", "role": "lock.store"},
                       {"name": "c", "role": "lock.client", "config": {"lock": "s", "store": "page"}})"},
    {"shard.seeker",
     R"({"name": "s", "role": "shard.router", "config": {"balancer": "map"}}, {"name": "s1", "role": "shard.server"},
                        {"name": "map", "role": "shard.balancer", "config": {"shards": "s1"}},
                        {"name": "c", "role": "shard.seeker", "config": {"servers": "s"}})"},
};

/// The verdicts on these objectives in a run of 60 s: why each was broken, or "holds".
std::vector<std::string> judged(std::string_view nodes, std::string_view objectives, std::string_view faults = "") {
  const std::string text = fmt::format(
      R"({{"version": 1, "until": "60s", "nodes": [{}], "network": {{"default": {{"latency": "2ms"}}}}, "faults": [{}],
          "expect": {{"objectives": [{}]}}}})",
      nodes, faults, objectives);
  const auto loaded = load_scenario(text, "service");
  const auto* error = std::get_if<InputError>(&loaded);
  INFO((error ? error->line() : std::string()));
  REQUIRE(!error);
  const Scenario& scenario = std::get<Scenario>(loaded);
  ScenarioRun run(scenario, {}, scenario.until);
  while (!run.advance(1'000'000)) {}
  std::vector<std::string> why;
  for (const Verdict& v : run.verdicts())
    for (const Objective& o : scenario.expected.objectives)
      if (o.claim == v.claim->name) why.push_back(v.first ? with_names(v.first->why, run.world()) : "holds");
  return why;
}

constexpr std::string_view kOutage = R"({"at": "10s", "do": "crash", "node": "s", "for": "25s"})";
constexpr std::string_view kStore = kKinds[0].nodes;

}  // namespace

TEST_CASE("an outage of 25 s is one for every kind of client", "[full]") {
  for (const Kind& kind : kKinds) {
    INFO(kind.role);
    constexpr std::string_view kClaim = R"({"name": "Served", "gap": {"client": "c"}, "at_most": "12s"})";
    CHECK(judged(kind.nodes, kClaim) == std::vector<std::string>{"holds"});
    CHECK(judged(kind.nodes, kClaim, kOutage).at(0) != "holds");
  }
}

TEST_CASE("a gap that is too long is noticed as soon as it is") {
  const auto why = judged(kStore, R"({"name": "Served", "gap": {}, "at_most": "2s"})", kOutage);
  REQUIRE(why.size() == 1);
  CHECK(why[0].find("nobody was served from ") == 0);
  CHECK(why[0].find("expected at most 2 s") != std::string::npos);
}

TEST_CASE("time in which nobody asks is no gap") {
  constexpr std::string_view kEarly =
      R"({"name": "s", "role": "raft.server"}, {"name": "c", "role": "kv.client", "config": {"stop": "9s"}})";
  CHECK(judged(kEarly, R"({"name": "Served", "gap": {}, "at_most": "1s"})", kOutage).at(0) == "holds");
}

TEST_CASE("errors, latency and all gaps together have bounds, too") {
  constexpr std::string_view kClaims = R"(
      {"name": "Few Errors", "errors": {}, "at_most": "1 %"},
      {"name": "Quick", "latency": {"share": 0.99}, "at_most": "300ms"},
      {"name": "Quick or Wrong", "errors": {"slower_than": "300ms"}, "at_most": "1 %"},
      {"name": "Mostly There", "unserved": {}, "at_most": "20s"})";
  const auto calm = judged(kStore, kClaims);
  CHECK(calm == std::vector<std::string>(4, "holds"));
  const auto outage = judged(kStore, kClaims, kOutage);
  REQUIRE(outage.size() == 4);
  CHECK(outage[3].find("nobody was served for 2") == 0);
}

TEST_CASE("downtime counts the seconds with too many errors, also when some requests succeed") {
  constexpr std::string_view kPair = R"({"name": "s1..s2", "role": "service"},
      {"name": "c", "role": "service.client", "config": {"servers": "s1..s2", "gaps": "50ms", "balance": "round_robin", "attempts": 1}})";
  const auto why = judged(kPair, R"({"name": "Up", "downtime": {}, "at_most": "1s"},
                                    {"name": "Half Up", "downtime": {"above": 0.6}, "at_most": "0s"})",
                          R"({"at": "10s", "do": "crash", "node": "s1", "for": "7s"})");
  REQUIRE(why.size() == 2);
  CHECK(why[0].starts_with("the downtime was 7 s"));
  CHECK(why[1] == "holds");
}

TEST_CASE("one client may go without while others are served") {
  constexpr std::string_view kTwo = R"({"name": "s", "role": "raft.server"}, {"name": "c1..c2", "role": "kv.client"})";
  constexpr std::string_view kCut = R"({"at": "10s", "do": "cut", "from": "c1", "to": "s", "for": "25s"})";
  const auto why = judged(kTwo, R"({"name": "All", "gap": {}, "at_most": "5s"},
                                   {"name": "Each", "gap": {"each": true}, "at_most": "5s"})",
                          kCut);
  REQUIRE(why.size() == 2);
  CHECK(why[0] == "holds");
  CHECK(why[1] != "holds");
}

}  // namespace netsplit::service_claims_test
