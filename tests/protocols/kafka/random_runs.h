#pragma once
#include <fmt/format.h>

#include <string>
#include <string_view>

#include "core/base/rng.h"
#include "tests/protocols/kafka/script.h"
#include "tests/protocols/random_runs.h"

// Clusters to which things happen at random. Each number is drawn in a statement of its own.
namespace netsplit::kafka::random_runs {

using lab::Script;

inline std::string broker_name(std::uint64_t i) { return fmt::format("b{}", i + 1); }

/// All that min.insync.replicas=2 is meant to survive: either one broker loses power, or processes are killed, which loses nothing.
/// Not both, since the controller can't tell one from the other.
inline std::string survivable_faults(Rng& rng) {
  Script script;
  const bool kills = rng.below(2) == 0;
  bool power_was_cut = false;
  for (std::uint64_t i = 6 + rng.below(15); i-- > 0;) {
    const std::uint64_t at = 1500 + rng.below(6500);
    const std::uint64_t lasts = 1 + rng.below(3000);
    const std::uint64_t one = rng.below(4);
    const std::uint64_t step = 1 + rng.below(3);
    const std::string broker = broker_name(one);
    const std::string other = broker_name((one + step) % 4);
    const std::string controller = fmt::format("k{}", 1 + rng.below(3));
    const std::string anybody = rng.below(3) == 0 ? controller : broker;
    switch (rng.below(9)) {
      case 0: script.strike(at, "crash", controller, lasts); break;
      case 1:
        if (kills) script.stop(at, broker, "kill", lasts);
        if (!kills && !power_was_cut) script.strike(at, "crash", broker, lasts);
        power_was_cut = true;
        break;
      case 2: script.stop(at, broker, "term", lasts); break;
      case 3: script.strike(at, "pause", anybody, lasts); break;
      case 4: script.cut(at, anybody, "", lasts, step == 1); break;
      case 5: script.cut(at, broker, "k1..k3", lasts); break;
      case 6: script.cut(at, broker, other, lasts); break;
      case 7:
        script.tell(at, controller,
                    fmt::format(R"("reassign": {{"partition": "orders-{}", "replicas": ["{}", "{}", "{}"]}})",
                                rng.below(2), broker, other, broker_name((one + step % 3 + 1) % 4)));
        break;
      default: script.tell(at, controller, R"("elect_leaders": {})");
    }
  }
  return script.faults;
}

/// Three controllers and four brokers with safe settings, on a network that loses and repeats. Trouble is over at 11 s.
inline std::string safe_run(Rng& rng) {
  const std::uint64_t seed = rng.below(1'000'000);
  const std::string_view loss = rng.below(2) == 0 ? "0" : "0.01";
  const std::uint64_t flush = rng.below(4) == 0 ? 1 : 1'000'000;
  return fmt::format(
      R"({{"version": 1, "seed": {}, "until": "22s", "defaults": {{"disk": {{"sync": {{"uniform": ["1ms", "20ms"]}}}}}}, "nodes": [
        {{"name": "k1..k3", "role": "kafka.controller", "config": {{"broker.session.timeout.ms": 1500,
          "controller.quorum.election.timeout.ms": 300, "controller.quorum.fetch.timeout.ms": 1000}}}},
        {{"name": "b1..b4", "role": "kafka.broker", "config": {{"default.replication.factor": 3, "min.insync.replicas": 2,
          "num.partitions": 2, "broker.heartbeat.interval.ms": 500, "replica.lag.time.max.ms": 1000,
          "replica.socket.timeout.ms": 1000, "replica.fetch.backoff.ms": 200, "log.flush.interval.messages": {}}}}},
        {{"name": "p", "role": "kafka.producer", "config": {{"keys": 4, "stop": "9s", "request.timeout.ms": 1000}}}},
        {{"name": "c", "role": "kafka.consumer", "config": {{"auto.offset.reset": "earliest", "request.timeout.ms": 1000}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "15ms"]}}, "loss": {}, "duplicate": 0.01}}}},
        "faults": [{}], "expect": {{"eventually": [{{"claim": "No Lag", "from": "21s", "by": "22s"}}]}}}})",
      seed, flush, loss, survivable_faults(rng));
}

/// One partition whose leader changes several times a second. `reckless`: with acks=1, unclean elections and power cuts, where
/// records are lost, but followers must still match their leader.
inline std::string hectic_run(Rng& rng, std::string_view mutation, bool reckless) {
  const std::uint64_t seed = rng.below(1'000'000);
  Script script;
  for (std::uint64_t at = 300; at < 3000; at += 20 + rng.below(200)) {
    const std::uint64_t one = rng.below(3);
    const std::uint64_t lasts = 1 + rng.below(1000);
    const std::string broker = broker_name(one);
    switch (rng.below(reckless ? 8 : 7)) {
      case 0:
      case 1: script.stop(at, broker, "term", 1 + lasts / 4); break;
      case 2:
      case 3: script.cut(at, broker, broker_name((one + 1) % 3), 2 * lasts); break;
      case 4: script.cut(at, broker, "k", lasts); break;
      case 5: script.cut(at, broker, "p", lasts / 4 + 1, true); break;
      case 6: script.tell(at, "k", R"("elect_leaders": {})"); break;
      default: script.strike(at, "crash", broker, 1 + lasts / 4);
    }
  }
  return fmt::format(
      R"({{"version": 1, "seed": {}, "until": "5s", {}"nodes": [
        {{"name": "k", "role": "kafka.controller", "config": {{"broker.session.timeout.ms": 600}}}},
        {{"name": "b1..b3", "role": "kafka.broker", "config": {{"default.replication.factor": 3, "min.insync.replicas": {},
          "unclean.leader.election.enable": {}, "broker.heartbeat.interval.ms": 200, "replica.lag.time.max.ms": 600,
          "replica.socket.timeout.ms": 300, "replica.fetch.backoff.ms": 100}}}},
        {{"name": "p", "role": "kafka.producer", "config": {{"keys": 2, "stop": "3500ms", "acks": "{}", "request.timeout.ms": 300,
          "retry.backoff.ms": 20, "retry.backoff.max.ms": 100}}}},
        {{"name": "c", "role": "kafka.consumer", "config": {{"auto.offset.reset": "earliest", "request.timeout.ms": 300}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "8ms"]}}}}}}, "faults": [{}]}})",
      seed, mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation), reckless ? 1 : 2, reckless,
      reckless ? "1" : "all", script.faults);
}

/// A producer that aborts some transactions, and two processors that copy what is committed, of which one pauses.
inline std::string transactional_run(Rng& rng, std::string_view mutation) {
  const std::uint64_t seed = rng.below(1'000'000);
  const std::uint64_t at = 1000 + rng.below(1000);
  Script script;
  script.strike(at, "pause", "x1", 500 + rng.below(1500));
  return fmt::format(
      R"({{"version": 1, "seed": {}, "until": "5s", {}"nodes": [
        {{"name": "k", "role": "kafka.controller"}},
        {{"name": "b1..b3", "role": "kafka.broker", "config": {{"num.partitions": 2, "offsets.topic.num.partitions": 1,
          "transaction.state.log.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}}}},
        {{"name": "p", "role": "kafka.producer", "config": {{"keys": 4, "stop": "2s", "transactional.id": "p", "aborts": 0.3}}}},
        {{"name": "x1..x2", "role": "kafka.consumer", "config": {{"group.id": "x", "auto.offset.reset": "earliest",
          "isolation.level": "read_committed", "output": "out", "transactional.id": "x{{node}}", "enable.auto.commit": false,
          "processing": "100ms", "session.timeout.ms": 600, "heartbeat.interval.ms": 200}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "8ms"]}}}}}}, "faults": [{}]}})",
      seed, mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation), script.faults);
}

/// A share group whose members crash, pause and are slow.
inline std::string shared_run(Rng& rng, std::string_view mutation) {
  static constexpr std::string_view kMembers[] = {"w1", "w2", "w3"};
  const std::uint64_t seed = rng.below(1'000'000);
  return fmt::format(
      R"({{"version": 1, "seed": {}, "until": "5s", "mutation": "{}", "nodes": [
        {{"name": "k", "role": "kafka.controller"}},
        {{"name": "b1..b3", "role": "kafka.broker", "config": {{"offsets.topic.num.partitions": 1, "group.share.enable": true,
          "share.auto.offset.reset": "earliest", "group.share.record.lock.duration.ms": 2000}}}},
        {{"name": "p", "role": "kafka.producer"}},
        {{"name": "w1..w3", "role": "kafka.share_consumer", "config": {{"processing": {{"exponential": {{"mean": "100ms"}}}}}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["1ms", "8ms"]}}}}}}, "faults": [{}]}})",
      seed, mutation, random_faults(rng, kMembers, 3, 4000));
}

/// Of the kind in which this mutation matters.
inline std::string random_run(Rng& rng, std::string_view mutation) {
  if (mutation == "lend_locked_records" || mutation == "pass_open_records") return shared_run(rng, mutation);
  if (mutation == "read_beyond_last_stable" || mutation == "no_fencing") return transactional_run(rng, mutation);
  return hectic_run(rng, mutation, mutation == "one_epoch_lookup" || mutation == "trust_same_leader");
}

}  // namespace netsplit::kafka::random_runs
