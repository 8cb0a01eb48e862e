// Exactly once under faults, and the three ways in which transactions have failed.
#include <fmt/format.h>

#include <cstdlib>

#include "core/base/rng.h"
#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/clients/producer.h"
#include "tests/protocols/kafka/lab.h"
#include "tests/thorough.h"

namespace netsplit::kafka::transactions_test {
namespace {

using lab::Play;
using lab::scenario_of;

constexpr Time kCalm = 13s;  ///< all faults are over, and the producer has stopped

/// What min.insync.replicas=2 survives. A controller can't tell a killed broker from one that has lost power, so after one of
/// each it may elect the one that lost its records.
enum class Safe : std::uint8_t { all_flush, only_b2_ends_uncleanly, no_power_cuts };

std::string random_fault(Rng& rng, Safe safe) {
  static constexpr std::string_view kNodes[] = {"b1", "b2", "b3", "b1", "b2", "b3", "p", "x1", "x2", "k"};
  const std::uint64_t at = 500 + rng.below(8'500);
  const std::uint64_t lasts = 1 + rng.below(3'000);
  const std::string_view node = kNodes[rng.below(std::size(kNodes))];
  const std::string_view other = kNodes[rng.below(3)];
  const std::uint64_t amount = rng.below(1'500);
  const bool spared = node.front() == 'b' && safe != Safe::all_flush;
  const std::string_view victim = !spared ? node : safe == Safe::no_power_cuts ? "x1" : "b2";
  const bool kills = amount % 2 == 0 && (safe != Safe::only_b2_ends_uncleanly || other == "b2");
  const auto fault = [&](const std::string& what) {
    return fmt::format(R"({{"at": "{}ms", "for": "{}ms", {}}})", at, lasts, what);
  };
  const std::string link = fmt::format(R"("from": "{}", "one_way": {}{})", node, amount % 2 == 0,
                                       node == other || amount % 3 == 0 ? "" : fmt::format(R"(, "to": "{}")", other));
  switch (rng.below(7)) {
    case 0: return fault(fmt::format(R"("do": "crash", "node": "{}")", victim));
    case 1: return fault(fmt::format(R"("do": "pause", "node": "{}")", node));
    case 2: return fault(R"("do": "cut", )" + link);
    case 3: return fault(R"("do": "degrade", "loss": 0.3, "duplicate": 0.3, )" + link);
    case 4:
      if (node.front() == 'x')
        return fmt::format(
            R"({{"at": "{}ms", "do": "tell", "node": "{}", "request": {{"redeploy": {{"for": "{}ms"}}}}}})", at, node,
            lasts);
      return fmt::format(
          R"({{"at": "{}ms", "do": "tell", "node": "{}", "request": {{"stop": {{"for": "{}ms", "signal": "{}"}}}}}})",
          at, other, lasts, kills ? "kill" : "term");
    default: return fault(fmt::format(R"("do": "degrade", "delay": "{}ms", {})", amount + 1, link));
  }
}

/// p writes transactions to orders, x1 and x2 copy them to out, and c reads both.
std::string random_pipeline(std::uint64_t seed, int version = 2, std::string_view broker = "") {
  static constexpr std::string_view kGroups[] = {R"("group.protocol": "classic")", R"("group.protocol": "consumer")",
                                                 R"("partition.assignment.strategy": "CooperativeStickyAssignor")",
                                                 R"("group.instance.id": "i{node}")"};
  Rng rng{seed};
  const auto safe = static_cast<Safe>(rng.below(3));
  std::string faults = random_fault(rng, safe);
  for (std::uint64_t i = rng.below(14); i-- > 0;) faults += ",\n" + random_fault(rng, safe);
  const std::uint64_t delivery = rng.below(2) == 0 ? 700 : 20'000;
  const std::uint64_t timeout = rng.below(2) == 0 ? 1'000 : 5'000;
  const std::string writes = fmt::format(
      R"("request.timeout.ms": 600, "delivery.timeout.ms": {}, "transaction.timeout.ms": {})", delivery, timeout);
  const std::string_view group = kGroups[rng.below(std::size(kGroups))];
  const std::uint64_t work = 1 + rng.below(40);
  return fmt::format(
      R"({{"version": 1, "seed": {0}, "until": "90s", "defaults": {{"disk": {{"sync": "2ms"}}}},
  "network": {{"default": {{"latency": {{"uniform": ["1ms", "10ms"]}}}}}}, "nodes": [
  {{"name": "k", "role": "kafka.controller", "config": {{"broker.session.timeout.ms": 1200, "transaction.version": {6}}}}},
  {{"name": "b1..b3", "role": "kafka.broker", "config": {{"default.replication.factor": 3, "min.insync.replicas": 2, {1}{7}
    "num.partitions": 2, "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1,
    "broker.heartbeat.interval.ms": 400, "replica.lag.time.max.ms": 1500, "replica.socket.timeout.ms": 800,
    "replica.fetch.backoff.ms": 200, "group.initial.rebalance.delay.ms": 100, "group.consumer.session.timeout.ms": 1500,
    "group.consumer.heartbeat.interval.ms": 400, "transaction.abort.timed.out.transaction.cleanup.interval.ms": 500}}}},
  {{"name": "p", "role": "kafka.producer", "config": {{"transactional.id": "p", "rate": 10, "keys": 5, "stop": "10s",
    "records_per_transaction": 4, "aborts": 0.3, {2}}}}},
  {{"name": "x1..x2", "role": "kafka.consumer", "config": {{"group.id": "x", "output": "out", "transactional.id": "x{{node}}",
    "isolation.level": "read_committed", "auto.offset.reset": "earliest", "enable.auto.commit": false, "max.poll.records": 6,
    "session.timeout.ms": 1500, "heartbeat.interval.ms": 400, "max.poll.interval.ms": 4000, "processing": "{4}ms", {2}, {3}}}}},
  {{"name": "c", "role": "kafka.consumer", "config": {{"topics": "orders,out", "isolation.level": "read_committed",
    "auto.offset.reset": "earliest", "request.timeout.ms": 600, "processing": "0s"}}}}],
  "faults": [{5}]}})",
      seed, safe == Safe::all_flush ? R"("log.flush.interval.messages": 1,)" : "", writes, group, work, faults, version,
      broker);
}

bool is_settled(const Play& played) {
  for (const char* topic : {"orders", "out"})
    for (const Log* log : played.logs(topic))
      if (log->last_stable() < log->end) return false;
  const auto input = played.committed("orders");
  return played.all<Producer>().front()->client.is_idle() && input == played.committed("out") &&
         played.all<Consumer>().back()->processed == 2 * std::ssize(input);
}

void settle(Play& played) {
  for (Time at = kCalm; !is_settled(played.to(at)) && at < played.scenario.until;) at += 1s;
}

bool has_duplicates(const Play& played, std::string_view topic) {
  const auto names = played.committed(topic);
  return std::adjacent_find(names.begin(), names.end()) != names.end();
}

/// NETSPLIT_SEEDS asks for more.
std::uint64_t seeds_or(std::uint64_t usual) {
  const char* more = std::getenv("NETSPLIT_SEEDS");
  return more ? std::strtoull(more, nullptr, 10) : usual;
}

TEST_CASE("under faults each committed record is copied exactly once and no aborted one is read", "[kafka]") {
  const std::uint64_t seeds = seeds_or(thorough(80, 4));
  std::size_t copied = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const std::string text = random_pipeline(seed);
    INFO(text);
    Play played{scenario_of(text)};
    settle(played);
    CHECK(played.broken() == "");
    const auto output = played.committed("out");
    INFO(played.committed("orders").size() << " in, " << output.size() << " out");
    CHECK(is_settled(played));
    CHECK_FALSE(has_duplicates(played, "out"));
    copied += output.size();
  }
  CHECK(copied > 20 * seeds);
}

TEST_CASE("under faults and weaker rules the claims say what the logs show", "[kafka]") {
  for (std::uint64_t seed = 1; seed <= seeds_or(thorough(30, 2)); ++seed) {
    const std::string text = seed % 2 == 0
                                 ? random_pipeline(seed, 1, R"("transaction.partition.verification.enable": false,)")
                                 : random_pipeline(seed, 2, R"("mutation": "no_fencing",)");
    INFO(text);
    Play played{scenario_of(text)};
    settle(played);
    INFO(played.broken());
    const std::vector<const Log*> logs[] = {played.logs("orders"), played.logs("out")};
    bool hangs = false;
    for (const auto& topic : logs)
      for (const Log* log : topic) hangs = hangs || log->last_stable() < log->end;
    if (hangs) {
      CHECK(played.breaks(kNoHangingTransaction));
      continue;
    }
    CHECK(played.breaks(kWrittenOnce) == has_duplicates(played, "out"));
    const auto copiers = played.all<Consumer>();
    const bool gave_up = copiers[0]->stage == Consumer::Stage::fenced && copiers[1]->stage == Consumer::Stage::fenced;
    CHECK((is_settled(played) || gave_up || !played.broken().empty()));
  }
}

Scenario lesson(const std::string& name, std::uint64_t seed) {
  return scenario_of(load_builtin("kafka/" + name, {.seed = seed}));
}

/// `check` is given the failure and its cure, both at their ends.
template <class Check>
void with_and_without_cure(const std::string& name, const Label& claim, const Check& check) {
  for (std::uint64_t seed = 1; seed <= thorough<std::uint64_t>(5, 1); ++seed) {
    INFO(name << ", seed " << seed);
    Play old{lesson(name, seed)};
    Play cured{lesson(name + "_cured", seed)};
    CHECK(old.to_end().breaks(claim));
    CHECK(cured.to_end().broken() == "");
    check(old, cured);
  }
}

TEST_CASE("a late commit ends the next transaction, unless that has a new epoch", "[kafka]") {
  with_and_without_cure("late_commit", kNoAbortedRead, [](const Play& old, const Play& cured) {
    CHECK(old.committed("orders").size() == 3);
    CHECK(cured.committed("orders").size() == 4);
  });
}

TEST_CASE("a late write opens a transaction that nobody ends, unless the abort had a new epoch", "[kafka]") {
  with_and_without_cure("hanging_transaction", kNoHangingTransaction, [](const Play& old, const Play& cured) {
    CHECK(old.logs("orders").at(0)->last_stable() < old.logs("orders").at(0)->high_watermark);
    CHECK(old.all<Consumer>().front()->processed < std::ssize(old.committed("orders")));
    CHECK(cured.all<Consumer>().front()->processed == std::ssize(cured.committed("orders")));
  });
}

TEST_CASE("with transaction.version=1, asking the coordinator keeps a late write out, too", "[kafka]") {
  const Scenario old = lesson("hanging_transaction", 1);
  Play verified{std::get<Scenario>(
      load_scenario(old.text, old.name, {.settings = {{"config/transaction.partition.verification.enable", "true"}}}))};
  CHECK(verified.to_end().broken() == "");
}

TEST_CASE("a zombie writes its records a second time, unless it is fenced", "[kafka]") {
  with_and_without_cure("zombie_producer", kWrittenOnce, [](const Play& old, const Play& cured) {
    CHECK(old.committed("invoices").size() == 2 * old.committed("orders").size());
    CHECK(cured.committed("invoices") == cured.committed("orders"));
    CHECK(cured.all<Consumer>().front()->stage == Consumer::Stage::fenced);
  });
}

}  // namespace
}  // namespace netsplit::kafka::transactions_test
