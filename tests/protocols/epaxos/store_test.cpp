// The store as a whole: what a command costs, what it keeps, how it gets over faults, and which settings it refuses.
#include <array>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <map>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/kv/kv_client.h"
#include "core/scenario/run.h"
#include "tests/protocols/epaxos/by_hand.h"
#include "tests/protocols/transcript.h"
#include "tests/thorough.h"

namespace netsplit::epaxos::store_test {
namespace {

using Catch::Matchers::ContainsSubstring;

/// A run to its end, with the messages that were sent, by name.
struct Played {
  explicit Played(const std::string& text) : world(loaded(text).spec) {
    struct Counter final : RecordSink {
      std::map<std::string_view, std::uint64_t> sent;
      checkers::StoreWatch store;
      void record(RecordId, const Record& r) override {
        if (r.kind == RecordKind::sent) ++sent[r.label->name];
      }
      void invoked(OpId op, RecordId id, NodeId client, Time at, const Value& operation) override {
        store.invoked(op, id, client, at, operation);
      }
      void completed(OpId op, RecordId id, Time at, Outcome outcome, const Value& result) override {
        store.completed(op, id, at, outcome, result);
      }
    } counter;
    const Scenario scenario = loaded(text);
    ScenarioRun run(scenario, {}, scenario.until, &counter);
    while (!run.advance(1'000'000)) {}
    while (counter.store.advance(1'000'000, true)) {}
    world = run.world();
    sent = counter.sent;
    writes = run.records(RecordKind::synced);
    holds = world.violations().empty() && counter.store.answer() == checkers::Answer::holds;
  }
  const Server& server(std::string_view name) const { return *world.role(world.find(name)).as<Server>(); }
  const kv::Client& client(std::string_view name) const { return *world.role(world.find(name)).as<kv::Client>(); }

  World world;
  std::map<std::string_view, std::uint64_t> sent;
  std::uint64_t writes = 0;
  bool holds = false;
};

std::string store_text(std::string_view servers, std::string_view config, std::string_view clients,
                       std::string_view latency, std::string_view faults = "", std::string_view until = "10s") {
  return fmt::format(R"({{"version": 1, "until": "{}", "nodes": [
      {{"name": "{}", "role": "epaxos.server", "disk": {{"sync": "1ms"}}, "config": {{{}}}}}, {}],
      "network": {{"default": {{"latency": {}}}}}, "faults": [{}]}})",
                     until, servers, config, clients, latency, faults);
}

std::string writer(int at, std::string_view start = "0s") {
  return fmt::format(R"({{"name": "c{0}", "role": "kv.client", "config": {{"servers": "s{0}", "keys": 1, "reads": 0,
      "max_operations": 1, "think_time": "0s", "start": "{1}", "retries": 0, "timeout": "2s"}}}})",
                     at, start);
}

std::string crowd(std::string_view name, std::string_view config) {
  return fmt::format(R"({{"name": "{}", "role": "kv.client", "config": {{{}}}}})", name, config);
}

TEST_CASE("the fast path costs 3(n-1) messages, 2 delays and n+1 writes", "[epaxos]") {
  for (const std::uint64_t n : {3, 4, 5, 7, 9}) {
    const Played run(store_text(fmt::format("s1..s{}", n), "", writer(1), R"("10ms")"));
    CHECK(run.sent ==
          decltype(run.sent){
              {"PreAccept", n - 1}, {"PreAcceptOK", n - 1}, {"Commit", n - 1}, {"kv.request", 1}, {"kv.reply", 1}});
    CHECK(run.writes == n + 1);
    CHECK(run.client("c1").latency_last == (2 + 2) * 10ms + 3 * 1ms);
  }
}

TEST_CASE("the slow path costs 5(n-1) messages, 4 delays and 2n writes", "[epaxos]") {
  for (const int n : {3, 5, 7}) {
    // s2 proposes first, and is heard by all but s1.
    ByHand t(n);
    t.propose(2, "x", "b");
    for (int to = 3; to <= n; ++to) t.deliver("PreAccept", 2, to);
    t.lose_all();
    const auto writes = [&] {
      std::uint32_t all = 0;
      for (int i = 1; i <= n; ++i) all += t.server(i).writes_begun;
      return static_cast<int>(all);
    };
    const int before = writes();
    t.propose(1, "x", "a");
    int messages = 0;
    int delays = 0;
    for (auto round = t.in_flight(); !round.empty(); round = t.in_flight()) {
      delays += t.server(1).core.slow_commits == 0 ? 1 : 0;
      messages += static_cast<int>(round.size());
      for (const RecordId id : round) t.act(command::Deliver{id});
    }
    CHECK(messages == 5 * (n - 1));
    CHECK(delays == 4);
    CHECK(writes() - before == 2 * n);
  }
}

TEST_CASE("with its defaults EPaxos recovers nothing at latencies from 1 to 50 ms", "[epaxos]") {
  for (const char* servers : {"s1", "s1..s3", "s1..s5", "s1..s7"})
    for (const char* latency : {R"("1ms")", R"("50ms")", R"({"uniform": ["1ms", "50ms"]})"}) {
      INFO(servers << " " << latency);
      const Played run(
          store_text(servers, "", crowd("c1..c4", R"("keys": 3, "max_operations": 20)"), latency, "", "20s"));
      CHECK(run.holds);
      CHECK_FALSE(run.sent.contains("Recover"));
      for (const char* name : {"c1", "c2", "c3", "c4"}) CHECK(run.client(name).ok == 20);
    }
}

TEST_CASE("three of five go on when two are gone for good", "[epaxos]") {
  for (const char* latency : {R"("2ms")", R"("50ms")", R"({"uniform": ["1ms", "50ms"]})"}) {
    INFO(latency);
    const Played run(store_text(
        "s1..s5", "",
        crowd("c1..c6", R"("keys": 2, "clients": 3, "think_time": {"uniform": ["0s", "3ms"]}, "max_operations": 60)"),
        latency, R"({"at": "135ms", "do": "crash", "node": "s1..s2"})", "30s"));
    CHECK(run.holds);
    CHECK(run.sent.contains("Recover"));
    for (const char* name : {"c1", "c2", "c3", "c4", "c5", "c6"}) CHECK(run.client(name).ok == 60);
  }
}

TEST_CASE("a server that was down catches up, and then all forget what all have executed", "[epaxos]") {
  const Played run(store_text("s1..s3", "",
                              crowd("c1", R"("servers": "s1", "clients": 4, "stop": "4s")") + "," +
                                  crowd("c2", R"("servers": "s2", "clients": 4, "stop": "4s")"),
                              R"("2ms")", R"({"at": "500ms", "do": "crash", "node": "s3", "for": "2s"})"));
  CHECK(run.holds);
  CHECK(run.client("c1").ok > 500);
  for (const char* name : {"s1", "s2", "s3"}) {
    CHECK(run.server(name).store == run.server("s1").store);
    for (const Row& row : run.server(name).core.log.rows) CHECK(row.last() - row.forgotten() < 40);
  }
}

TEST_CASE("what is kept for a server that is down has a bound, and so has what that server keeps", "[epaxos]") {
  const std::int64_t commands = thorough(kMostPending + 1000, std::int64_t{1000});
  const Played run(
      store_text("s1..s3", R"("max_kept": 50)",
                 crowd("c1", fmt::format(R"("servers": "s1", "clients": 40, "max_operations": {})", commands)),
                 R"("2ms")", R"({"at": "0s", "do": "crash", "node": "s3", "for": "300ms"})"));
  CHECK(run.holds);
  CHECK(run.client("c1").ok == static_cast<std::uint64_t>(commands));
  for (const char* name : {"s1", "s2"}) {
    const Row& row = run.server(name).core.log.rows.front();
    CHECK(row.last() - row.forgotten() < 200);
  }
  CHECK(run.server("s3").core.log.rows.front().last() == std::min(commands, kMostPending + 50));
}

TEST_CASE("a server restarts from a checkpoint and what it has executed since", "[epaxos]") {
  const Played run(store_text("s1..s3", "", crowd("c1..c3", R"("clients": 4, "appends": 0.4, "stop": "2s")"),
                              R"("2ms")", R"({"at": "1500ms", "do": "crash", "node": "s1..s3", "for": "10ms"})"));
  CHECK(run.holds);
  CHECK(run.server("s1").executions < 600);
  CHECK(run.server("s1").disk.checkpoint->store.map.size() > 0);
  for (const char* name : {"s2", "s3"}) CHECK(run.server(name).store == run.server("s1").store);
}

TEST_CASE("a server with all the sessions that it may have opens no more", "[epaxos]") {
  const Played run(store_text("s1..s3", R"("max_sessions": 2)",
                              writer(1) + "," + writer(2, "1s") + "," + writer(3, "2s") + "," +
                                  crowd("reader", R"("reads": 1, "max_operations": 1, "start": "3s")"),
                              R"("2ms")"));
  CHECK(run.client("c2").ok == 1);
  CHECK(run.client("c3").failed == 1);
  CHECK(run.client("reader").ok == 1);
}

TEST_CASE("servers of EPaxos agree in the end, unless one stays away", "[epaxos]") {
  const auto finding = [](std::string_view config, std::string_view faults, std::string_view from) {
    std::string text = store_text("s1..s3", config, writer(1, "5ms") + "," + writer(2, "5ms"), R"("10ms")", faults);
    text.insert(
        text.size() - 1,
        fmt::format(R"(, "expect": {{"eventually": [{{"claim": "Stores Agree", "from": "{}", "by": "5s"}}]}})", from));
    const Played run(text);
    for (const Violation& v : run.world.violations())
      if (v.claim->name == "Stores Agree") return v.why;
    return std::string();
  };
  CHECK(finding("", "", "20ms").empty());
  CHECK(finding("", "", "2s").empty());  // Nothing happens after that.
  CHECK(finding("", R"({"at": "0s", "do": "crash", "node": "s3", "for": "1s"})", "2s").empty());
  CHECK_THAT(finding("", R"({"at": "0s", "do": "cut", "name": "away", "from": "s3"})", "2s"),
             ContainsSubstring("up to {}"));
  CHECK_THAT(finding("", R"({"at": "30ms", "do": "crash", "node": "s3"})", "2s"),
             ContainsSubstring("had not executed"));
  CHECK_THAT(finding(R"("mutation": "execute_at_commit")", "", "2s"), ContainsSubstring("different data"));
}

TEST_CASE("a server of EPaxos that has missed the last command altogether comes to execute it", "[epaxos]") {
  const std::string cut = R"({"at": "0s", "do": "cut", "name": "away", "from": "s3", "for": "1s"})";
  const auto executions = [](const std::string& faults) {
    INFO(faults);
    const Played run(store_text("s1..s3", "", writer(1), R"("10ms")", faults));
    CHECK(run.holds);
    return run.server("s3").executions;
  };
  CHECK(executions(cut) == 1);
  // The coordinator forgets who has answered.
  CHECK(executions(cut + R"(, {"at": "100ms", "do": "crash", "node": "s1", "for": "100ms"})") == 1);
  // The coordinator is gone, and s3 finds an empty disk.
  CHECK(executions(R"({"at": "0s", "do": "crash", "node": "s3", "for": "1s"},
                      {"at": "100ms", "do": "crash", "node": "s1"})") == 1);
}

TEST_CASE("a server of EPaxos that is gone for good is reminded seldom, and nobody else is", "[epaxos]") {
  const Played run(
      store_text("s1..s3", "", writer(1), R"("10ms")", R"({"at": "0s", "do": "crash", "node": "s3"})", "60s"));
  CHECK(run.sent.at("Remind") <= 2 + 60'000 / (4 * 300));
  CHECK_FALSE(run.sent.contains("RemindOK"));
}

TEST_CASE("without faults EPaxos reminds nobody, even where Commit overtakes PreAccept", "[epaxos]") {
  const Played run(store_text(
      "s1..s5", "", crowd("c1", fmt::format(R"("think_time": "1s", "max_operations": {})", thorough(200, 50))),
      R"({"exponential": {"mean": "4ms"}})", "", "5min"));
  const std::uint64_t asked = run.sent.at("PreAccept");
  CHECK(run.sent.at("PreAcceptOK") < asked);
  CHECK(run.sent.at("PreAcceptOK") + run.sent.at("Commit") == 2 * asked);
  CHECK_FALSE(run.sent.contains("Remind"));
}

TEST_CASE("what a server of EPaxos keeps doesn't grow with the length of a run", "[epaxos]") {
  long_pass_only("long runs");
  const auto most_bytes = [](std::string_view config, std::string_view faults) {
    World world(loaded(store_text("s1..s3", config, crowd("c1..c6", R"("keys": 5, "think_time": "5ms")"),
                                  R"({"exponential": {"mean": "2ms"}})", faults, "30s"))
                    .spec);
    std::array<std::size_t, 2> most{};  // in the first 5 s, and in the 25 s after them
    for (Time now = 50ms; now <= 30s; now += 50ms) {
      world.run_until(now);
      std::size_t& bytes = most[now <= 5s ? 0 : 1];
      bytes = std::max(bytes, world.role(world.find("s1")).footprint());
    }
    CHECK(world.role(world.find("s1")).as<Server>()->executions > 5000);
    return most;
  };
  const auto all_up = most_bytes("", "");
  CHECK(all_up[1] < all_up[0] + all_up[0] / 4);
  const auto one_gone = most_bytes(R"("max_kept": 100)", R"({"at": "0s", "do": "crash", "node": "s3"})");
  CHECK(one_gone[1] < one_gone[0] + one_gone[0] / 4);
}

TEST_CASE("a server without a majority takes only so many commands", "[epaxos]") {
  const Played run(store_text("s1..s3", R"("max_pending": 5)", crowd("c1", R"("servers": "s1", "clients": 20)"),
                              R"("2ms")", R"({"at": "0s", "do": "crash", "node": "s2..s3"})", "2s"));
  CHECK(run.server("s1").core.log.rows.front().last() == 5);
  CHECK(run.client("c1").failed > 0);
}

TEST_CASE("a run goes on to its end when a server of EPaxos loses its disk", "[epaxos]") {
  for (int at = 100; at < thorough(1000, 200); at += 97) {
    const Played run(store_text(
        "s1..s3", "", crowd("c1..c4", R"("keys": 2, "timeout": "100ms")"), R"({"uniform": ["1ms", "5ms"]})",
        fmt::format(R"({{"at": "{}ms", "do": "crash", "node": "s2", "wipe_disk": true, "for": "5ms"}})", at), "2s"));
    CHECK(run.world.now() == 2s);
  }
}

TEST_CASE("settings of EPaxos that can't work are refused with a reason", "[epaxos]") {
  const auto refusal = [](std::string_view servers, std::string_view config, const std::string& others) {
    const auto result = load_scenario(store_text(servers, config, others, R"("1ms")"), "test");
    const auto* error = std::get_if<InputError>(&result);
    return error ? error->line() : "";
  };
  const auto says = [](const std::string& line, std::string_view part) {
    INFO(line);
    CHECK(line.find(part) != std::string::npos);
  };
  const auto fourth = [](std::string_view config) {
    return fmt::format(R"({{"name": "s4", "role": "epaxos.server", "config": {{{}}}}})", config);
  };
  says(refusal("s1..s7", R"("fast_quorum": 4)", writer(1)), "found 4, expected at least 5 and at most 7");
  says(refusal("s1..s3", R"("fast_quorum": 4)", writer(1)), "found 4, expected at least 2 and at most 3");
  says(refusal("s1..s3", R"("members": "s1..s2")", writer(1)), "found a list without s3 itself");
  says(refusal("s1..s3", R"("members": ["s1..s3", "c1"])", writer(1)), "found c1, expected servers of the role");
  says(refusal("s1..s65", "", writer(1)), "found 65 servers, expected at most 64");
  says(refusal("s1..s3", R"("members": "s1..s3")", fourth("")), "which has other members");
  says(refusal("s1..s3", "", fourth(R"("members": ["s4", "s1..s3"])")), "another order");
  says(refusal("s1..s3", "", fourth(R"("fast_quorum": 4)")), "found 0 here and 4 on s4");
  CHECK(Played(store_text("s1..s64", "", writer(64), R"("1ms")")).client("c64").ok == 1);
}

TEST_CASE("two conflicting commands of EPaxos go as their transcript says", "[epaxos]") {
  check_transcript(NETSPLIT_SOURCE_DIR "/tests/protocols/epaxos/conflict.txt",
                   store_text("s1..s3", "", writer(1) + "," + writer(2, "2ms"), R"("10ms")", "", "1s"));
}

TEST_CASE("a recovery of EPaxos goes as its transcript says", "[epaxos]") {
  check_transcript(
      NETSPLIT_SOURCE_DIR "/tests/protocols/epaxos/recovery.txt",
      store_text("s1..s3", "", writer(1), R"("10ms")", R"({"at": "25ms", "do": "crash", "node": "s1"})", "1s"));
}

TEST_CASE("the lesson of EPaxos shows two orders, then a cycle, as it says", "[epaxos]") {
  World world(loaded(kept_table(NETSPLIT_SOURCE_DIR "/scenarios/agreement/epaxos_two_orders.json")).spec);
  const auto order = [&](const char* name) {
    std::string all;
    for (const Server::Executed& e : world.role(world.find(name)).as<Server>()->latest)
      all += e.command.as<kv::Request>()->op.key + std::to_string(index_of(e.id.replica) + 1) + " ";
    return all;
  };
  const auto took = [&](const char* name) { return world.role(world.find(name)).as<kv::Client>()->latency_last; };
  world.run_until(480ms);
  World paused = world;
  world.run_until(1s);
  CHECK(order("s1") == "x1 y2 x1 x2 ");
  CHECK(order("s2") == "y2 x1 x1 x2 ");
  CHECK(took("ann") == 45ms);
  CHECK(took("cleo") == 101ms);
  CHECK(took("dan") == 111ms);
  paused.apply(command::Pause{paused.find("cleo")});
  paused.run_until(600ms);
  paused.apply(command::Resume{paused.find("cleo")});
  paused.run_until(1s);
  world = paused;
  CHECK(order("s2") == "y2 x1 x2 x1 ");
  CHECK(world.role(world.find("s1")).as<Server>()->core.fast_commits == 2);
}

}  // namespace
}  // namespace netsplit::epaxos::store_test
