// Bad health is explained by its root cause and cured, whether or not a claim is about it.
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/search/cure/cure_slices.h"
#include "core/search/cure/cure_words.h"
#include "core/search/why/why.h"
#include "tests/search/shrunk.h"

namespace netsplit::why_health_test {
using namespace netsplit::search;

namespace {

/// As the command line prints it.
std::string why(const Scenario& scenario) {
  Inquiry inquiry(scenario, {}, scenario.until);
  while (!inquiry.advance(100'000)) {}
  std::string text;
  for (const std::string& line : inquiry.verdict()) text += line + '\n';
  for (const Explanation& x : inquiry.explanations()) text += '\n' + x.text() + '\n';
  UNSCOPED_INFO(text);
  return text;
}

std::string cures(const Scenario& scenario, std::uint64_t seeds = 1) {
  CureSearch search(scenario, seeds);
  CureSlices slices(search);
  while (!slices.advance(100'000)) {}
  std::string text = cures_text(search, "FILE");
  UNSCOPED_INFO(text);
  return text;
}

bool has(const std::string& text, std::string_view words) { return text.find(words) != std::string::npos; }

Scenario group_of(std::string_view role, int servers, std::string_view faults) {
  return loaded(fmt::format(R"({{"version": 1, "until": "20s", "faults": [{}], "nodes": [
    {{"name": "s1..s{}", "role": "{}"}}, {{"name": "c", "role": "kv.client", "config": {{"think_time": "500ms"}}}}]}})",
                            faults, servers, role));
}

constexpr std::string_view kTwoCrash = R"({"at": "3s", "do": "crash", "node": ["s1", "s2"]})";

}  // namespace

TEST_CASE("a follower that answers late is no failover, however late it answers") {
  for (const char* delay : {"1s", "1500ms", "2s", "3s"}) {
    INFO(delay);
    const std::string text = why(loaded(fmt::format(R"({{"version": 1, "until": "45s", "nodes": [
      {{"name": "k1", "role": "kafka.controller"}},
      {{"name": "b1..b3", "role": "kafka.broker", "config": {{"offsets.topic.num.partitions": 1,
        "topics": [{{"name": "orders", "partitions": 2, "replication.factor": 3}}]}}}},
      {{"name": "shop", "role": "kafka.producer", "config": {{"rate": 10, "keys": 8}}}}],
      "faults": [{{"at": "20s", "do": "degrade", "from": "b3", "delay": "{}"}}]}})",
                                                    delay)));
    CHECK((has(text, "The run is degraded") || has(text, "The run is down")));
  }
}

TEST_CASE("slowing a node that takes no time is said to have no effect") {
  const auto slowed = [](std::string_view cpu) {
    return why(loaded(fmt::format(
        R"({{"version": 1, "until": "5s", "faults": [{{"at": "1s", "do": "slow", "node": "s1", "factor": 9}}],
      "nodes": [{{"name": "s1..s3", "role": "raft.server"{}}}, {{"name": "c", "role": "kv.client"}}]}})",
        cpu)));
  };
  CHECK(has(slowed(""), "Health is unknown: the fault slow at 1 s did nothing"));
  CHECK_FALSE(has(slowed(R"(, "cpu": {"service_time": "10us"})"), "did nothing"));
}

TEST_CASE("a first request is no outage while its steps can explain the wait") {
  const auto waiting = [](std::string_view time, std::string_view faults) {
    return why(loaded(fmt::format(R"({{"version": 1, "until": "20s", "faults": [{}], "nodes": [
      {{"name": "users", "role": "service.client", "config": {{"servers": "batch", "rate": 1, "timeout": "200s", "patience": "400s"}}}},
      {{"name": "batch", "role": "service", "config": {{"steps": [{{"do": "wait", "time": "{}"}}]}}}}]}})",
                                  faults, time)));
  };
  const std::string slow = waiting("35s", "");
  CHECK(has(slow, "Health is unknown: users waits for its first answer"));
  CHECK(has(waiting("3s", R"({"at": "0s", "do": "pause", "node": "batch"})"), "The run is down"));
}

TEST_CASE("a long tail is dated from when its requests began to wait") {
  const Scenario scenario = loaded(R"({"version": 1, "until": "60s", "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "api", "rate": 10, "timeout": "30s", "patience": "60s",
      "mix": [{"path": "/a", "weight": 97}, {"path": "/b", "weight": 3}]}},
    {"name": "api", "role": "service", "config": {"concurrency": 100, "routes": [{"path": "/a", "steps": [{"do": "wait", "time": "1ms"}]},
      {"path": "/b", "steps": [{"do": "call", "to": "far", "timeout": "30s"}]}]}},
    {"name": "far", "role": "service", "config": {"concurrency": 100, "steps": [{"do": "wait", "time": "1ms"}]}}],
    "faults": [{"at": "0s", "do": "degrade", "from": "far", "delay": "6s"}]})");
  Trial trial(scenario, {}, scenario.until);
  while (!trial.advance(100'000)) {}
  REQUIRE(trial.health().worst());
  INFO(health_line(trial.health()));
  CHECK(trial.health().worst()->from < 12s);
}

TEST_CASE("a count in a period that has ended is the final one", "[why health]") {
  // Of its 100 records, the producer ends with 45 failed ones.
  CHECK(has(why(loaded(R"({"version": 1, "until": "20s", "nodes": [
    {"name": "b1", "role": "kafka.broker", "config": {"topics": [{"name": "orders", "partitions": 1}]}},
    {"name": "c", "role": "kafka.controller"},
    {"name": "p", "role": "kafka.producer", "config": {"rate": 5, "request.timeout.ms": 1000, "delivery.timeout.ms": 2000}}],
    "faults": [{"at": "3s", "do": "cut", "from": "p", "to": "b1", "for": "9s"}]})")),
            "p has given up on at least 45 records"));
}

TEST_CASE("a broker that leads again after a restart is not called a new leader", "[why health]") {
  CHECK(has(why(loaded(R"({"version": 1, "until": "16s", "nodes": [
    {"name": "b1", "role": "kafka.broker", "config": {"topics": [{"name": "orders", "partitions": 1}]}},
    {"name": "c", "role": "kafka.controller"}, {"name": "p", "role": "kafka.producer", "config": {"rate": 2}}],
    "faults": [{"at": "3s", "do": "crash", "node": "b1", "for": "1s"}]})")),
            "but b1 leads again and no longer has it"));
}

TEST_CASE("a cause that two probes see with different numbers is told once", "[why health]") {
  const std::string text = why(loaded(R"({"version": 1, "until": "60s", "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "db", "rate": 43, "timeout": "30s", "patience": "30s"}},
    {"name": "db", "role": "service", "config": {"concurrency": 20, "queue": 10000, "steps": [{"do": "wait", "time": "500ms"}]}}]})"));
  REQUIRE(has(text, "db is out of threads"));
  CHECK(text.find("db is out of threads") == text.rfind("db is out of threads"));
}

TEST_CASE("a lost majority is the first thing that is said of an outage", "[why health]") {
  for (const char* role : {"raft.server", "paxos.server", "epaxos.server", "view_stamped.server", "abd.server"}) {
    INFO(role);
    const std::string text = why(group_of(role, 3, kTwoCrash));
    CHECK((text.starts_with("The run is down for c: ") && has(text, "\n\nDown from 3") &&
           has(text, "does not occur. Two of three servers are down, so there is no majority")));
  }
  CHECK(has(why(group_of("raft.server", 1, R"({"at": "3s", "do": "crash", "node": "s1"})")),
            "The only server, s1, is down"));
  for (const char* role : {"pbft.server", "hotstuff.server"})
    CHECK(has(why(group_of(role, 7, R"({"at": "3s", "do": "crash", "node": "s1..s3"})")),
              "Three of seven servers are down, so there is no quorum of five"));
  CHECK(has(why(group_of("raft.server", 4, R"({"at": "3s", "do": "cut", "from": "s1..s2", "to": "s3..s4"})")),
            "the largest part has two of four servers running, so there is no majority"));
  CHECK(has(cures(group_of("raft.server", 3, kTwoCrash)), "1. two more servers: saves"));
}

TEST_CASE("a minority that is down, and servers that were removed, are no lost majority", "[why health]") {
  CHECK(why(group_of("raft.server", 5, kTwoCrash)).starts_with("Nothing is wrong"));
  const std::string text = why(group_of("raft.server", 5, R"(
    {"at": "1s", "do": "tell", "node": "the leader", "request": {"change_members": {"servers": "s3..s5"}}},
    {"at": "4s", "do": "crash", "node": "s1..s3"})"));
  CHECK_FALSE(has(text, "no majority"));
}

TEST_CASE("an outage that is over is still explained", "[why health]") {
  const std::string text =
      why(group_of("raft.server", 3, R"({"at": "2s", "do": "crash", "node": "s1..s2", "for": "14s"})"));
  CHECK((has(text, "no majority") && !has(text, "Nothing is wrong")));
}

TEST_CASE("without clients, or with input that is not understood, there is no all-clear", "[why health]") {
  const std::string idle =
      why(loaded(R"({"version": 1, "until": "2s", "nodes": [{"name": "s1..s3", "role": "raft.server"}]})"));
  CHECK((idle.starts_with("Health is unknown") && !has(idle, "Nothing is wrong")));
  Scenario flagged = group_of("raft.server", 3, "");
  flagged.caveats.push_back({.text = "line 3 is not understood", .all_claims = true});
  const std::string text = why(flagged);
  CHECK((text.starts_with("This could change the answer") && has(text, "line 3") && !has(text, "Nothing is wrong")));
}

TEST_CASE("a backend that fails fast draws the traffic, and outlier ejection cures that", "[why health]") {
  const Scenario scenario =
      loaded(R"({"version": 1, "until": "15s", "network": {"default": {"latency": "1ms"}}, "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "lb", "rate": 100}},
    {"name": "lb", "role": "load_balancer", "config": {"backends": ["web1..web2", "bad"], "balance": "least_outstanding"}},
    {"name": "web1..web2", "role": "service", "config": {"steps": [{"do": "wait", "time": "100ms"}]}},
    {"name": "bad", "role": "service", "config": {"errors": 1}}]})");
  const std::string text = why(scenario);
  CHECK((has(text, "bad fails 100 % of its requests") && has(text, "(eject_after: 0); it fails fast")));
  CHECK(has(cures(scenario), R"(in nodes/lb/config: "eject_after": 5)"));
}

TEST_CASE("an overload and a timeout that is too short are told with their sums", "[why health]") {
  const auto shop = [](int rate, std::string_view timeout) {
    return why(loaded(fmt::format(R"({{"version": 1, "until": "15s", "nodes": [
      {{"name": "users", "role": "service.client", "config": {{"servers": "shop", "gaps": "{}ms", "timeout": "{}"}}}},
      {{"name": "shop", "role": "service", "config": {{"concurrency": 2, "queue": 5, "steps": [{{"do": "wait", "time": "200ms"}}]}}}}],
      "network": {{"default": {{"latency": "5ms"}}}}}})",
                                  1000 / rate, timeout)));
  };
  CHECK(has(shop(20, "2s"), "20 requests/s x 200 ms need 4 threads, and it has 2 (`concurrency`)"));
  CHECK(has(shop(5, "100ms"), "users gives up on shop after 100 ms (`timeout`), but an answer takes 210 ms."));
  CHECK(shop(5, "2s").starts_with("Nothing is wrong"));
}

TEST_CASE("a queue that grows slowly is the cause, and not an error that retries hide", "[why health]") {
  const std::string text = why(loaded(R"({"version": 1, "until": "90s", "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "shop", "gaps": "1s", "timeout": "10s"}},
    {"name": "shop", "role": "service", "config": {"steps": [
      {"do": "call", "to": "cache", "attempts": 8, "times": 10}, {"do": "call", "to": "db", "timeout": "10s"}]}},
    {"name": "cache", "role": "service", "config": {"errors": 0.2}},
    {"name": "db", "role": "service", "config": {"concurrency": 1, "steps": [{"do": "wait", "time": "1400ms"}]}}]})"));
  INFO(text);
  CHECK((has(text, "db is out of threads") && has(text, "and it has 1 (`concurrency`)")));
}

TEST_CASE("a primary that comes back empty before the failover is not called replication lag", "[why health]") {
  for (const auto& [patience, down] : {std::pair{"5s", "1s"}, std::pair{"20s", "14s"}}) {
    const Scenario scenario = loaded(fmt::format(R"({{"version": 1, "until": "40s", "nodes": [
      {{"name": "db1..db3", "role": "primary.server", "config": {{"reads": false}}}},
      {{"name": "watch", "role": "primary.orchestrator", "config": {{"watches": "db1..db3", "patience": "{}"}}}},
      {{"name": "c", "role": "kv.client", "config": {{"think_time": "200ms", "servers": "db1..db3"}}}}],
      "network": {{"default": {{"latency": "1ms"}}}},
      "faults": [{{"at": "5s", "do": "crash", "node": "db1", "wipe_disk": true, "for": "{}"}}]}})",
                                                 patience, down));
    const std::string text = why(scenario);
    CHECK((has(text, "which had lost its disk at 5 s") && has(text, "(patience) before a failover") &&
           !has(text, "replication lag")));
    // The failover still takes long enough to be an outage, so the runs are not called saved.
    const std::string cured = cures(scenario, 2);
    CHECK(has(cured, "As it is, 2 of 2 runs go wrong"));
    CHECK(has(cured,
              "no restart with an empty disk before the failover (by operators): keeps No Acknowledged Write Lost"));
    CHECK((has(cured, "but health is down in both runs") && has(cured, "(seed 1: alarms for ")));
    CHECK_FALSE(has(cured, ": saves"));
  }
}

TEST_CASE("a database without a majority behind a queue is no poison message", "[why health]") {
  const std::string text =
      why(builtin("services/store_outage", {.settings = {{"/faults/0/for", ""}, {"customers/config/rate", "2"}}}));
  CHECK((has(text, "two of three servers are down, so there is no majority") && !has(text, "poison")));
}

TEST_CASE("an operator's request is told with its fields", "[why health]") {
  CHECK(has(why(builtin("sharding/stale_router")), R"(the operator sent balancer the request "use shards" (shards: )"));
}

TEST_CASE("a cure that breaks another claim is called a trade-off", "[why health]") {
  const std::string text = cures(builtin("conflicts/two_leaders"));
  CHECK((has(text, "A trade-off: keeping both") && has(text, "but breaks Linearizability") && !has(text, "saves")));
}

TEST_CASE("cure says so when it knows no cure", "[why health]") {
  const Scenario scenario = loaded(R"({"version": 1, "until": "10s", "nodes": [
    {"name": "tm", "role": "two_phase.coordinator", "config": {"participants": "r1..r2"}},
    {"name": "r1..r2", "role": "two_phase.participant", "config": {"coordinator": "tm"}}],
    "faults": [{"at": "1ms", "do": "crash", "node": "tm"}],
    "expect": {"eventually": [{"claim": "Everybody Decided", "by": "9s"}]}})");
  CHECK(has(cures(scenario), "No cures are known"));
}

TEST_CASE("a divided duration is rounded", "[why health]") {
  std::string commands;
  for (const Remedy& c :
       candidates_for(loaded(R"({"version": 1, "nodes": [{"name": "web", "role": "service", "absent": true},
             {"name": "scaler", "role": "autoscaler", "config": {"pool": "web", "boot": "1s"}}]})")))
    commands += c.command();
  CHECK(has(commands, "boot=167ms"));
}

TEST_CASE("a fault that repeats is counted, and the trouble is not said to outlast it", "[why health]") {
  const std::string text = why(loaded(R"({"version": 1, "until": "30min", "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "web", "gaps": "4s"}},
    {"name": "web", "role": "service", "config": {"steps": [{"time": "10ms"}]}}],
    "faults": [{"at": "1min", "do": "crash", "node": "web", "for": "4s", "every": "20s", "times": 60}]})"));
  CHECK((has(text, "It happened 59 more times") && !has(text, "outlasted")));
}

TEST_CASE("a slow disk explains endless elections, and a fault that came later does not", "[why health]") {
  const auto slow_disks = [](std::string_view faults) {
    return loaded(fmt::format(R"({{"version": 1, "until": "20s", "faults": [{}], "nodes": [
      {{"name": "s1..s3", "role": "raft.server", "disk": {{"sync": "3s"}}}},
      {{"name": "c", "role": "kv.client", "config": {{"think_time": "500ms"}}}}]}})",
                              faults));
  };
  CHECK(has(why(slow_disks("")), "(election_timeout_min), but its disk takes 3s (sync)"));
  CHECK(has(cures(slow_disks("")), "1. disks that sync in 1ms: saves"));
  CHECK_FALSE(has(why(slow_disks(R"({"at": "10s", "do": "crash", "node": "s1..s2", "for": "3s"})")), "no majority"));
}

TEST_CASE("a primary that stays down is cured by a failover", "[why health]") {
  CHECK(has(cures(loaded(R"({"version": 1, "until": "25s", "nodes": [{"name": "db1..db3", "role": "postgres.server"},
    {"name": "app", "role": "database.client", "config": {"think_time": "200ms", "keys": 50, "servers": "db1"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "db1"}]})")),
            "with clients that fail over to it: saves"));
  CHECK(has(cures(loaded(R"({"version": 1, "until": "25s", "nodes": [{"name": "db1..db3", "role": "primary.server"},
    {"name": "px", "role": "primary.proxy", "config": {"backends": "db1..db3"}},
    {"name": "app", "role": "kv.client", "config": {"think_time": "200ms", "servers": "px"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "db1"}]})")),
            "an orchestrator that promotes a replica, with reads from the primary: saves"));
}

TEST_CASE("mixed versions and a small MTU each have a remedy", "[why health]") {
  std::string names;
  for (const Remedy& c : candidates_for(builtin("fallacies/homogeneous"))) names += c.name() + '\n';
  CHECK((has(names, "negotiation of the protocol version") && has(names, "fragmentation of packets")));
}

}  // namespace netsplit::why_health_test
