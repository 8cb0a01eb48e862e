// The cases of "Paxos made simple", what a decision costs, bad settings, and the figures of the lessons.
#include <map>

#include "core/protocols/family.h"
#include "core/protocols/parts/advice/family_tables.h"
#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/paxos/agent.h"
#include "core/protocols/paxos/claims.h"
#include "core/protocols/paxos/server.h"
#include "tests/protocols/clocks/lab.h"
#include "tests/protocols/judged.h"
#include "tests/protocols/transcript.h"
#include "tests/thorough.h"

namespace netsplit::paxos::paxos_test {
namespace {

using clocks::role;
using multi::Server;

std::string scenario(std::string_view nodes, std::string_view until, std::string_view faults = "",
                     std::string_view latency = "10ms") {
  return fmt::format(R"({{"version": 1, "until": "{}", "defaults": {{"disk": {{"sync": "1ms"}}}}, "nodes": [{}],
                         "network": {{"default": {{"latency": "{}"}}}}, "faults": [{}]}})",
                     until, nodes, latency, faults);
}
World played(const std::string& text, std::optional<Time> until = {}) {
  return clocks::played(load_scenario(text, "test"), until);
}
/// s1 is the first to lose patience.
std::string servers(int n, std::string_view config = R"("window": 256)") {
  return fmt::format(R"({{"name": "s1", "role": "paxos.server", "config": {{"election_timeout_max": "150ms", {1}}}}},
    {{"name": "s2..s{0}", "role": "paxos.server", "config": {{"election_timeout_min": "200ms", {1}}}}})",
                     n, config);
}
std::string writer(std::string_view name, std::string_view start, int operations) {
  return fmt::format(R"(, {{"name": "{}", "role": "kv.client", "config": {{"servers": "s1", "reads": 0, "keys": 1,
    "start": "{}", "think_time": "0s", "max_operations": {}}}}})",
                     name, start, operations);
}

struct Counter final : RecordSink {
  std::map<std::string_view, int> sent;
  int syncs = 0;
  Time invoked_at{};
  Duration took{};
  void record(RecordId, const Record& r) override {
    if (r.kind == RecordKind::sent) ++sent[r.label->name];
    if (r.kind == RecordKind::synced) ++syncs;
  }
  void invoked(OpId, RecordId, NodeId, Time at, const Value&) override { invoked_at = at; }
  void completed(OpId, RecordId, Time at, Outcome, const Value&) override { took = at - invoked_at; }
};

TEST_CASE("a proposer takes the value of the highest vote that it hears of, and counts each acceptor once", "[paxos]") {
  const auto ballot = [](std::uint64_t round) { return Ballot{round, node_id(9)}; };
  Proposer proposer{.ballot = ballot(5)};
  CHECK_FALSE(proposer.hear(node_id(0), {ballot(5), {}, 3}));
  CHECK(proposer.proposal("own", Mutation::none).value == "own");
  CHECK_FALSE(proposer.hear(node_id(1), {ballot(5), {ballot(3), "new"}, 3}));
  CHECK_FALSE(proposer.hear(node_id(1), {ballot(5), {ballot(3), "new"}, 3}));
  CHECK_FALSE(proposer.hear(node_id(2), {ballot(4), {}, 3}));
  CHECK(proposer.hear(node_id(2), {ballot(5), {ballot(2), "old"}, 3}));
  CHECK(proposer.proposal("own", Mutation::none).value == "new");
}

TEST_CASE("a quorum that is not given is a majority, or the smallest that meets the other", "[paxos]") {
  CHECK(Quorums{}.to_prepare(4) == 3);
  CHECK(Quorums{0, 2}.to_prepare(5) == 4);
  CHECK(Quorums{1, 0}.to_accept(3) == 3);
  CHECK(Quorums{3, 2}.meet(4));
  CHECK_FALSE(Quorums{3, 2}.meet(5));
}

TEST_CASE("a decree takes 4n messages, and a second proposer adopts its value", "[paxos]") {
  const std::string text = scenario(
      R"({"name": "p1", "role": "paxos.proposer", "config": {"acceptors": "a1..a3", "value": "tea"}},
         {"name": "p2", "role": "paxos.proposer", "config": {"acceptors": "a1..a3"}},
         {"name": "a1..a3", "role": "paxos.acceptor"})",
      "1s", R"({"at": "100ms", "do": "tell", "node": "p2", "request": {"propose": {"value": "coffee"}}})");
  World world = played(text, Time{});
  Counter counter;
  world.record_to(&counter);
  world.run_until(99ms);
  CHECK(counter.sent == std::map<std::string_view, int>{
                            {"paxos.prepare", 3}, {"paxos.promise", 3}, {"paxos.accept", 3}, {"paxos.accepted", 3}});
  CHECK(counter.syncs == 1 + 2 * 3);
  world.run_until(1s);
  CHECK(role<Agent>(world, "p2").learner.value == "tea");
  check_transcript(NETSPLIT_SOURCE_DIR "/tests/protocols/paxos/decree.txt", text);
}

TEST_CASE("a value that was learned before an aim counts is still known", "[paxos]") {
  const auto misses = [](std::string_view faults) {
    std::string text =
        scenario(R"({"name": "n1..n3", "role": "paxos.node", "config": {"value": "tea"}})", "3s", faults);
    text.insert(text.rfind('}'),
                R"(, "expect": {"eventually": [{"claim": "Value Learned", "from": "2s", "by": "3s"}]})");
    return judged(text).breaks(kValueLearned.name);
  };
  CHECK_FALSE(misses(""));
  CHECK(misses(R"({"at": "0s", "do": "cut", "name": "away", "from": "n1"})"));
}

TEST_CASE("under a stable leader a command takes 2(n-1) messages, one round trip and n disk writes", "[paxos]") {
  for (const int n : {3, 5, 7}) {
    World world = played(scenario(servers(n) + writer("c", "1s", 10), "2s"), 999ms);
    Counter counter;
    world.record_to(&counter);
    world.run_until(2s);
    for (const char* other : {"multi_paxos.heartbeat", "multi_paxos.grant", "kv.request", "kv.reply"})
      counter.sent.erase(other);
    CHECK(counter.sent == std::map<std::string_view, int>{{"multi_paxos.accept", 10 * (n - 1)},
                                                          {"multi_paxos.accepted", 10 * (n - 1)}});
    CHECK(counter.syncs == 10 * n);
    CHECK(counter.took == 4 * 10ms + 1ms);
  }
}

TEST_CASE("a new leader proposes again what it hears of, and fills the gap before it with a no-op", "[paxos]") {
  const std::string text =
      scenario(servers(3) + writer("c1", "200ms", 1) + writer("c2", "205ms", 1), "560ms",
               R"({"at": "209ms", "do": "cut", "name": "gap", "from": "s1", "to": "s2..s3", "for": "3ms"},
                                       {"at": "230ms", "do": "crash", "node": "s1"},
                                       {"at": "230ms", "do": "crash", "node": "c1..c2"})");
  const World world = played(text, 1s);
  for (const char* name : {"s2", "s3"}) {
    const parts::Log& log = role<Server>(world, name).core.disk.log;
    REQUIRE(log.last_index() == 2);
    CHECK(log.at(1).command.as<multi::NoOp>());
    CHECK(log.at(2).command.as<kv::Request>());
  }
  check_transcript(NETSPLIT_SOURCE_DIR "/tests/protocols/paxos/gap.txt", text);
}

TEST_CASE("members that have nothing in common with the old ones take over, and catch up by snapshot", "[paxos]") {
  const World world = played(
      scenario(servers(6, R"("members": "s1..s3", "window": 8, "snapshot_threshold": 10, "snapshot_keep": 2)") +
                   writer("c", "200ms", 30),
               "5s", R"({"at": "2s", "do": "tell", "node": "s2", "request": {"reconfigure": {"servers": "s4..s6"}}},
               {"at": "3s", "do": "crash", "node": "s1..s3"})"));
  CHECK(world.violations().empty());
  int leaders = 0;
  for (const char* name : {"s4", "s5", "s6"}) {
    const auto& server = role<Server>(world, name);
    leaders += server.core.is_leader();
    CHECK(server.applied == 30 + 8);
    CHECK(server.core.disk.log.base > 0);
    CHECK(server.store.map.size() == 1);
  }
  CHECK(leaders == 1);
}

TEST_CASE("with quorums of 4 and 2, two crashes among five servers stop elections but not writes", "[paxos]") {
  const std::string text = scenario(servers(5, R"("phase2_quorum": 2)") + writer("c", "1s", 10), "5s",
                                    R"({"at": "500ms", "do": "crash", "node": "s4..s5"},
                                       {"at": "2s", "do": "crash", "node": "s1", "for": "10ms"})");
  CHECK(role<Server>(played(text, 1900ms), "s1").applied == 10);
  const World world = played(text);
  for (const char* name : {"s1", "s2", "s3"}) CHECK_FALSE(role<Server>(world, name).core.is_leader());
}

TEST_CASE("a server that was cut off comes back without deposing the leader", "[paxos]") {
  const World world = played(scenario(servers(3) + writer("c", "1s", 10), "4s",
                                      R"({"at": "500ms", "do": "cut", "name": "away", "from": "s3", "for": "2s"})"));
  CHECK(role<Server>(world, "s1").core.lead.ballot.round == 1);
  CHECK(role<Server>(world, "s3").applied == 10);
}

TEST_CASE("with its defaults the store serves and survives its leader at latencies from 1 to 50 ms", "[paxos]") {
  for (const char* latency : {"1ms", "10ms", "50ms"}) {
    const World world =
        played(scenario(R"({"name": "s1..s5", "role": "paxos.server"},
      {"name": "c", "role": "kv.client", "config": {"start": "3s", "think_time": "0s", "max_operations": 5}})",
                        "6s", R"({"at": "2s", "do": "crash", "node": "the leader", "for": "2s"})", latency));
    for (const char* name : {"s1", "s2", "s3", "s4", "s5"}) CHECK(role<Server>(world, name).applied >= 5);
  }
}

TEST_CASE("a lease holds against a partition, but not against a clock that is far too slow", "[paxos]") {
  const std::string nodes =
      servers(3, R"("read_mode": "lease", "lease": "400ms")") +
      R"(, {"name": "r", "role": "kv.client", "config": {"servers": "s1", "reads": 1, "keys": 1, "think_time": "5ms"}},
    {"name": "w", "role": "kv.client", "config": {"servers": "s2..s3", "reads": 0, "keys": 1, "timeout": "100ms", "think_time": "5ms"}})";
  const std::string cut = R"({"at": "1s", "do": "cut", "name": "apart", "from": ["s1", "r"]})";
  CHECK(role<Server>(played(scenario(nodes, "1s")), "s1").lease_reads > 20);
  const Judged right = judged(scenario(nodes, "3s", cut));
  CHECK(right.violations.empty());
  CHECK(right.linearizable == checkers::Answer::holds);
  const Judged slow =
      judged(scenario(nodes, "3s", cut + R"(, {"at": "1s", "do": "drift_clock", "node": "s1", "ppm": -500000})"));
  CHECK(slow.breaks(kFreshUnderALease.name));
  CHECK(slow.linearizable == checkers::Answer::broken);
}

TEST_CASE("a lost disk does no harm under a stable leader, and loses writes in a quorum that missed them", "[paxos]") {
  const std::string nodes =
      servers(3) + writer("w", "200ms", 5) +
      R"(, {"name": "r", "role": "kv.client", "config": {"servers": "s2..s3", "reads": 1, "keys": 1, "start": "2s"}})";
  const std::string failover = R"({"at": "0s", "do": "cut", "name": "behind", "from": "s3", "for": "1s"},
                                  {"at": "1s", "do": "crash", "node": "s1"}, )";
  const Judged kept =
      judged(scenario(nodes, "3s", failover + R"({"at": "1s", "do": "crash", "node": "s2", "for": "1ms"})"));
  CHECK(kept.violations.empty());
  CHECK(kept.linearizable == checkers::Answer::holds);
  for (const char* verb : {R"("crash", "wipe_disk": true)", R"("remove")"}) {
    const std::string loss = fmt::format(R"({{"at": "1s", "do": {}, "node": "s2", "for": "1ms"}})", verb);
    const World stable = played(scenario(nodes, "1900ms", loss));
    CHECK(stable.violations().empty());
    CHECK(role<Server>(stable, "s2").applied == 5);
    const Judged lost = judged(scenario(nodes, "3s", failover + loss));
    CHECK(lost.breaks(kOneCommandASlot.name));
    CHECK(lost.linearizable == checkers::Answer::broken);
  }
}

TEST_CASE("a log that begins again is noticed however long the first one was", "[paxos]") {
  const Value first = Value::of(multi::NoOp{});
  const Value other = Value::of(multi::Reconfigure{});
  LogMonitor monitor;
  bool agreed = true;
  for (std::uint64_t slot = 1; slot <= 40'000; ++slot) agreed = monitor.agrees(slot, first) && agreed;
  CHECK(agreed);
  REQUIRE(monitor.base > 257);
  for (const std::uint64_t slot : {1u, 257u, 40'000u}) {
    CHECK(monitor.agrees(slot, first));
    CHECK_FALSE(monitor.agrees(slot, other));
  }
}

TEST_CASE("a server that hears the leader but can't catch up stops collecting votes", "[paxos]") {
  long_pass_only("it takes 34,000 commands");
  const std::string text = scenario(
      servers(3) + R"(, {"name": "c", "role": "kv.client", "config": {"servers": "s1", "loop": "open", "rate": 10000,
                         "start": "300ms", "max_operations": 34000}})",
      "5s",
      R"({"at": "290ms", "do": "cut", "name": "gap", "from": "s3", "for": "20ms"},
         {"at": "290ms", "do": "cut", "name": "mute", "from": "s3", "to": "s1", "one_way": true, "for": "4s"})",
      "1ms");
  World world = played(text, 4200ms);
  CHECK(role<Server>(world, "s1").applied == 34'000);
  CHECK(role<Server>(world, "s3").core.votes.size() == 256 + 32'768 + 1);
  world.run_until(5s);
  CHECK(role<Server>(world, "s3").applied == 34'000);
}

TEST_CASE("bad settings of Paxos are answered with their place, and quorums that need not meet are named", "[paxos]") {
  const auto refusal = [](std::string_view nodes) {
    const auto loaded = load_scenario(scenario(nodes, "1s"), "test");
    const auto* error = std::get_if<InputError>(&loaded);
    return error ? error->line() : std::string();
  };
  const auto says = [&](std::string_view nodes, std::string_view words) {
    INFO(refusal(nodes));
    CHECK(refusal(nodes).find(words) != std::string::npos);
  };
  says(R"({"name": "s1..s3", "role": "paxos.server", "config": {"phase2_quorum": 4}})",
       "phase2_quorum: found 4, expected at most 3");
  says(R"({"name": "s1", "role": "paxos.server", "config": {"window": 3}}, {"name": "s2", "role": "paxos.server"})",
       "window: found another setting than s2");
  says(R"({"name": "s1", "role": "paxos.server", "config": {"read_mode": "lease", "lease": "0s"}})", "lease: found 0s");
  says(R"({"name": "s1", "role": "paxos.server", "config": {"heartbeat": "150ms"}})",
       "heartbeat: found a time no shorter");
  says(R"({"name": "a1..a4", "role": "paxos.node", "config": {"members": "a1..a3"}})", "found a list without a4");
  says(R"({"name": "p", "role": "paxos.proposer"})", "acceptors: found nobody");
  says(
      R"({"name": "p", "role": "paxos.proposer", "config": {"acceptors": "a1..a2"}}, {"name": "a1..a3", "role": "paxos.acceptor"})",
      "found other acceptors than the members of a1");

  const auto loaded = load_scenario(
      scenario(R"({"name": "n1..n3", "role": "paxos.node", "config": {"phase1_quorum": 2, "phase2_quorum": 1}})", "1s"),
      "test");
  REQUIRE(std::holds_alternative<Scenario>(loaded));
  const auto suspects = advice::suspects_in(std::get<Scenario>(loaded).spec, rule_table());
  REQUIRE(suspects.size() == 1);
  CHECK(suspects[0].what.text() == "quorums of 2 in phase 1 and 1 in phase 2 need not meet among 3 acceptors");
}

TEST_CASE("the lessons on Paxos come out as their texts say", "[paxos]") {
  const World duel = clocks::played(load_builtin("agreement/duelling_proposers"));
  CHECK_FALSE(role<Agent>(duel, "a1").cast.ballot);
  CHECK(role<Agent>(duel, "p1").disk.round > 50);
  const World cured = clocks::played(load_builtin("agreement/duelling_proposers_cured"));
  CHECK(role<Agent>(cured, "a1").cast == Proposal{{2, cured.find("p1")}, "coffee"});
  const World one_vote = clocks::played(load_builtin("agreement/adopted_value"), 99ms);
  CHECK(role<Agent>(one_vote, "a1").cast.value == "tea");
  for (const char* name : {"a2", "a3"}) CHECK_FALSE(role<Agent>(one_vote, name).cast.ballot);
  CHECK(role<Agent>(clocks::played(load_builtin("agreement/adopted_value")), "p2").learner.value == "tea");
  const auto with_quorums = [](int phase1, int phase2) {
    const std::string config = "nodes/s1..s3/config/";
    return clocks::played(load_scenario(std::get<Scenario>(load_builtin("agreement/flexible_quorums")).text, "test",
                                        {.settings = {{config + "phase1_quorum", std::to_string(phase1)},
                                                      {config + "phase2_quorum", std::to_string(phase2)}}}),
                          2990ms);
  };
  CHECK(role<Server>(with_quorums(3, 1), "s1").core.is_leader());
  CHECK(with_quorums(2, 2).violations().empty());
  CHECK(with_quorums(1, 3).violations().empty());
  CHECK(clocks::breaks(with_quorums(2, 1), kOneCommandASlot));
}

}  // namespace
}  // namespace netsplit::paxos::paxos_test
