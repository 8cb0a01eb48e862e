#pragma once
#include <fmt/format.h>

#include <string>

#include "tests/protocols/kafka/lab.h"

// A small cluster for the tests of consumer groups and share groups.
namespace netsplit::kafka::groups_stage {

/// Parts of a scenario. Settings are members of a JSON object, each with a comma before it.
struct Setup {
  std::string brokers;
  std::string producer = R"(, "rate": 10, "keys": 12, "stop": "20s")";
  std::string consumers;  ///< nodes
  std::string faults;
  int partitions = 4;
  int seconds = 30;
  int caught_up_from = 0;  ///< 0: No Lag is not expected
  std::uint64_t seed = 1;

  /// `rest`: the fault's other members.
  void fault(std::uint64_t at_ms, std::string_view node, std::string_view rest) {
    faults += fmt::format(R"({}{{"at": "{}ms", "node": "{}", {}}})", faults.empty() ? "" : ", ", at_ms, node, rest);
  }
  /// One broker after the other crashes, is killed, stops or pauses; all is over by 20 s.
  void trouble_brokers(Rng& rng) {
    static constexpr std::string_view kFaults[] = {
        R"("do": "crash", "for": "3s")", R"("do": "pause", "for": "3s")",
        R"("do": "tell", "request": {"stop": {"signal": "kill", "for": "2s"}})",
        R"("do": "tell", "request": {"stop": {"for": "2s"}})"};
    for (const std::uint64_t from : {4000u, 13'000u}) {
      const std::uint64_t at = from + rng.below(3000);
      const std::string broker = fmt::format("b{}", 1 + rng.below(3));
      fault(at, broker, kFaults[rng.below(std::size(kFaults))]);
    }
  }
  std::string text() const {
    const std::string no_lag =
        fmt::format(R"(, "expect": {{"eventually": [{{"claim": "No Lag", "from": "{}s", "by": "{}s"}}]}})",
                    caught_up_from, seconds);
    return fmt::format(
        R"({{"version": 1, "seed": {}, "until": "{}s", "network": {{"default": {{"latency": {{"uniform": ["1ms", "3ms"]}}}}}},
      "nodes": [{{"name": "k", "role": "kafka.controller", "config": {{"broker.session.timeout.ms": 2000}}}},
        {{"name": "b1..b3", "role": "kafka.broker", "config": {{"default.replication.factor": 3, "min.insync.replicas": 2,
          "num.partitions": {}, "offsets.topic.num.partitions": 1, "broker.heartbeat.interval.ms": 500,
          "group.initial.rebalance.delay.ms": 300, "group.consumer.session.timeout.ms": 3000,
          "group.consumer.heartbeat.interval.ms": 500, "replica.socket.timeout.ms": 2000{}}}}},
        {{"name": "p", "role": "kafka.producer", "config": {{"request.timeout.ms": 2000{}}}}}, {}],
      "faults": [{}]{}}})",
        seed, seconds, partitions, brokers, producer, consumers, faults, caught_up_from > 0 ? no_lag : "");
  }
};

inline lab::Play play_of(const Setup& setup) { return {lab::scenario_of(setup.text())}; }

}  // namespace netsplit::kafka::groups_stage
