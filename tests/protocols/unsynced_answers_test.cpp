// Nobody may be told what a crash would take back. So each family that has a disk is run with slow ones, and whoever has just said
// something while its disk was writing crashes: right there, again and again. (Where nobody has, somebody whose disk is at work does.)
// No claim may break, and no client may see that it happened. A family that answers too early on purpose shows that this finds it.
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/rng.h"
#include "core/checkers/linearizability/store_watch.h"
#include "core/scenario/run.h"
#include "tests/thorough.h"

namespace netsplit::unsynced_answers_test {
namespace {

struct Family {
  std::string_view name;
  std::string_view nodes;
  std::string_view hasty = {};     ///< a mutation that answers too early
  bool linearizable = false;       ///< what its clients see
  std::string_view faults = {};    ///< of its own, so that it has something to decide
  std::string_view not_kept = {};  ///< a claim that it doesn't promise when somebody crashes
};

constexpr std::string_view kClients =
    R"(, {"name": "c1..c3", "role": "kv.client", "config": {"keys": 2, "reads": 0.4, "think_time": "10ms", "timeout": "400ms", "backoff": "20ms", "stop": "15s")";

const std::vector<Family>& families() {
  static const std::string clients = std::string(kClients) + "}}";
  static const std::string changing = std::string(kClients) + R"(, "compare_and_sets": 0.2, "deletes": 0.2}})";
  static const std::string raft =
      R"({"name": "s1..s3", "role": "raft.server", "config": {"election_timeout_min": "500ms", "election_timeout_max": "1s", "snapshot_threshold": 20, "snapshot_keep": 5}})" +
      changing;
  static const std::string alone =
      R"({"name": "s1..s3", "role": "primary.server", "config": {"reads": false, "patience": "500ms"}})" + changing;
  static const std::string promoted =
      R"({"name": "s1..s3", "role": "primary.server", "config": {"reads": false, "patience": "500ms", "replication": "synchronous", "lease": "800ms"}},
         {"name": "o", "role": "primary.orchestrator", "config": {"watches": "s1..s3", "patience": "1s", "check_every": "200ms"}})" +
      changing;
  static const std::string dynamo =
      R"({"name": "n1..n4", "role": "dynamo.server", "config": {"read_repair": "before_answer", "timeout": "800ms", "patience": "200ms", "hand_over": "500ms", "anti_entropy": "1s"}})" +
      changing;
  static const std::string chain =
      R"({"name": "s1..s3", "role": "chain.server"}, {"name": "m", "role": "chain.master", "config": {"watches": "s1..s3", "check_every": "30ms", "patience": "400ms"}})" +
      changing;
  static const std::string abd = R"({"name": "s1..s3", "role": "abd.server", "config": {"timeout": "2s"}})" + clients;
  static const std::string shards =
      R"({"name": "d1..d3", "role": "shard.server", "config": {"report": "200ms"}},
         {"name": "b", "role": "shard.balancer", "config": {"shards": "d1..d2", "parts": 12, "at_once": 3}},
         {"name": "r", "role": "shard.router", "config": {"balancer": "b"}})" +
      changing;
  static const std::string leaders =
      R"({"name": "l1..l3", "role": "multi_leader.server", "config": {"resolve": "siblings", "repair": "300ms"}})" +
      changing;
  static const std::string store =
      R"({"name": "t1..t3", "role": "time.store", "config": {"order_by": "hybrid", "repair": "300ms"}})" + changing;
  static const std::string zab =
      R"({"name": "s1..s3", "role": "zab.server", "config": {"snapshot_threshold": 20, "snapshot_keep": 5}})" +
      changing;
  static const std::string paxos = R"({"name": "s1..s3", "role": "paxos.server"})" + changing;
  static const std::string epaxos = R"({"name": "s1..s3", "role": "epaxos.server"})" + changing;
  static const std::string pbft = R"({"name": "s1..s4", "role": "pbft.server"})" + changing;
  static const std::string hotstuff = R"({"name": "s1..s4", "role": "hotstuff.server"})" + changing;
  static const std::vector<Family> all = {
      {"two_phase",
       R"({"name": "tm", "role": "two_phase.coordinator", "config": {"participants": "r1..r3", "patience": "300ms", "resend": "80ms"}},
          {"name": "r1..r3", "role": "two_phase.participant", "config": {"coordinator": "tm", "prepare_min": "10ms", "prepare_max": "200ms", "refuse": "190ms", "resend": "40ms"}})",
       {}},
      {"raft", raft, "ack_before_sync", true},
      {"paxos", paxos, "ack_before_sync", true},
      {"zab", zab, "ack_before_sync", true},
      {"epaxos", epaxos, "ack_before_sync", true},
      {"pbft", pbft, "vote_before_sync", true},
      {"hotstuff", hotstuff, "vote_before_sync", true},
      {"primary, alone", alone, "ack_before_sync", true},
      {"primary, promoted", promoted, {}, true},
      {"dynamo", dynamo, "ack_before_sync"},
      {"chain",
       chain,
       {},
       true,
       R"({"at": "2s", "do": "crash", "node": "s2", "for": "1s"}, {"at": "6s", "do": "crash", "node": "s1", "for": "1s"})"},
      {"abd", abd, "ack_before_sync", true},
      {"shards", shards, "give_before_sync", true,
       R"({"at": "3s", "do": "tell", "node": "b", "request": {"use_shards": {"shards": "d1..d3"}}},
          {"at": "9s", "do": "tell", "node": "b", "request": {"use_shards": {"shards": "d2..d3"}}})"},
      {"queue",
       R"({"name": "p", "role": "queue.producer", "config": {"loop": "closed", "pause": "20ms", "messages": 40, "dedup": true, "timeout": "400ms", "retries": 1000}},
          {"name": "q", "role": "queue.broker", "config": {"visibility": "250ms"}},
          {"name": "w1..w2", "role": "queue.consumer", "config": {"workers": 3, "remembers": "disk", "processing": {"uniform": ["1ms", "300ms"]}}})",
       "told_before_sync",
       false,
       {},
       "Delivered At Most Once"},
      {"payment",
       R"({"name": "u1..u4", "role": "payment.customer", "config": {"pause": "50ms", "orders": 10, "clicks": 3, "patience": "2s"}},
          {"name": "shop", "role": "payment.shop", "config": {"design": "saga_orchestrated", "idempotency_keys": true, "provider": "bank", "mailer": "mail", "patience": "300ms", "attempts": 3}},
          {"name": "bank", "role": "payment.provider", "config": {"processing": {"uniform": ["5ms", "400ms"]}}},
          {"name": "mail", "role": "payment.provider", "config": {"processing": "20ms"}})",
       "answer_before_sync"},
      {"third_party",
       R"({"name": "api", "role": "third_party.api", "config": {"latency": {"uniform": ["10ms", "200ms"]}}},
          {"name": "shop", "role": "service.client", "config": {"servers": "api", "rate": 10, "writes": 1, "timeout": "150ms", "attempts": 5, "backoff": "none", "patience": "3s"}})",
       "answer_before_durable"},
      {"lock",
       R"({"name": "lock", "role": "lock.server", "config": {"lease": "1s"}}, {"name": "page", "role": "lock.store"},
          {"name": "c1..c3", "role": "lock.client", "config": {"lock": "lock", "store": "page", "pause": {"uniform": ["5ms", "60ms"]}, "thinking": "40ms", "saving": "30ms", "retry": "40ms"}})",
       "answer_before_sync"},
      {"multi_leader", leaders, "tell_before_sync"},
      {"crdt",
       R"({"name": "n1..n3", "role": "crdt.replica", "config": {"type": "pn_counter", "by": "operations", "edits": 40, "pace": "100ms", "repair": "300ms"}})",
       "tell_before_sync"},
      {"time.store", store},
  };
  return all;
}

/// Passes on what a run tells, and remembers who has just spoken to somebody else.
struct Listener : RecordSink {
  checkers::StoreWatch store;
  std::vector<NodeId> speakers;
  void record(RecordId, const Record& r) override {
    if (r.kind == RecordKind::sent && r.node != r.peer) speakers.push_back(r.node);
  }
  void invoked(OpId op, RecordId id, NodeId client, Time at, const Value& operation) override {
    store.invoked(op, id, client, at, operation);
  }
  void completed(OpId op, RecordId id, Time at, Outcome outcome, const Value& result) override {
    store.completed(op, id, at, outcome, result);
  }
};

/// Whose disk is writing: one of these, or else anybody.
NodeId at_work(const World& world, const std::vector<NodeId>& first) {
  for (const NodeId id : first)
    if (world.syncing(id)) return id;
  for (std::size_t i = 0; i < world.nodes(); ++i)
    if (world.syncing(node_id(i))) return node_id(i);
  return kNobody;
}

/// What was broken first, or nothing.
std::string broken_in(const Family& family, std::uint64_t seed, std::string_view mutation) {
  const auto loaded = load_scenario(
      fmt::format(
          R"({{"version": 1, "seed": {}, "until": "20s", {}"defaults": {{"disk": {{"sync": "100ms"}}}}, "nodes": [{}],
              "network": {{"default": {{"latency": {{"uniform": ["1ms", "10ms"]}}}}}}, "faults": [{}]}})",
          seed, mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation), family.nodes, family.faults),
      "test");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(family.name << ": " << error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  Listener listener;
  ScenarioRun run(scenario, {}, scenario.until, &listener);
  Rng rng = Rng::stream(seed, "crashes");
  std::map<Time, NodeId> down;
  Time next_crash{};
  while (!run.advance(1)) {
    const World& world = run.world();
    const std::vector<NodeId> speakers = std::exchange(listener.speakers, {});
    const bool strikes = !speakers.empty() && world.now() >= next_crash && world.now() <= 14s && rng.below(3) == 0;
    if (const NodeId victim = strikes ? at_work(world, speakers) : kNobody; victim != kNobody) {
      run.place(command::Crash{victim, false});
      down[world.now() + ms(1 + static_cast<std::int64_t>(rng.below(300)))] = victim;
      // They need time to get something done.
      next_crash = world.now() + ms(static_cast<std::int64_t>(rng.below(1500)));
    }
    while (!down.empty() && down.begin()->first <= world.next_event()) {
      run.place(command::Restart{down.begin()->second}, down.begin()->first);
      down.erase(down.begin());
    }
  }
  CHECK(run.records(RecordKind::crashed) > 0);
  for (const Violation& v : run.world().violations())
    if (v.claim->name != family.not_kept) return fmt::format("{}: {}", v.claim->name, v.why);
  while (listener.store.advance(1'000'000, true)) {}
  if (family.linearizable && listener.store.answer() == checkers::Answer::broken) return "Linearizability";
  return {};
}

constexpr std::uint64_t kRuns = 12;

}  // namespace

TEST_CASE("whoever crashes with its disk at work has told nobody what it loses", "[property][full]") {
  for (const Family& family : families())
    for (std::uint64_t seed = 1; seed <= thorough(kRuns, std::uint64_t{2}); ++seed) {
      INFO(family.name << ", seed " << seed);
      CHECK(broken_in(family, seed, "") == "");
    }
}

TEST_CASE("who answers before the disk has it is found out by a crash at that moment", "[property]") {
  long_pass_only("it may take many runs");
  for (const Family& family : families()) {
    if (family.hasty.empty()) continue;
    INFO(family.name);
    std::uint64_t seed = 1;
    while (seed <= 10 * kRuns && broken_in(family, seed, family.hasty).empty()) ++seed;
    CHECK(seed <= 10 * kRuns);
  }
}

}  // namespace netsplit::unsynced_answers_test
