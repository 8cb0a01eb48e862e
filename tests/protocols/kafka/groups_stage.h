#pragma once
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/protocols/kafka/broker.h"
#include "core/scenario/run.h"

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

/// A run that is looked at while it goes on.
class Play {
 public:
  explicit Play(const Setup& setup) : scenario_(load(setup.text())), run_(scenario_, {}, scenario_.until) {}
  Play& to(Time moment) {
    while (!run_.advance_to(moment, 1'000'000)) {}
    return *this;
  }
  Play& to_end() { return to(scenario_.until); }
  /// False at the end.
  bool step() { return !run_.advance(1); }
  const World& world() const { return run_.world(); }
  /// Counted from 1, in the order of Setup::consumers.
  template <class R>
  const R& consumer(std::size_t number) const {
    return *world().role(node_id(4 + number)).as<R>();
  }
  /// The broker that leads this partition in the highest epoch, with the partition; null if none does.
  std::pair<const Broker*, PartitionId> leader(std::string_view topic) const {
    std::pair<const Broker*, PartitionId> best;
    for (std::size_t i = 1; i <= 3; ++i) {
      const Broker* broker = world().role(node_id(i)).as<Broker>();
      const Topic* known = broker ? broker->image().topic(topic) : nullptr;
      if (!known || !broker->leads(known->first)) continue;
      const auto epoch = [&](const Broker* b) { return b->replicas[known->first].state.leader_epoch; };
      if (!best.first || epoch(broker) > epoch(best.first)) best = {broker, known->first};
    }
    return best;
  }
  bool breaks(const Label& claim) const {
    const auto& all = world().violations();
    return std::any_of(all.begin(), all.end(), [&](const Violation& v) { return v.claim == &claim; });
  }
  /// Why claims are broken, but for these; empty if none is.
  std::string broken(const std::vector<const Label*>& but = {}) const {
    std::string all;
    for (const Violation& v : world().violations())
      if (!has(but, v.claim))
        all += fmt::format("{} at {} ms: {}\n", v.claim->name, v.at / 1ms, with_names(v.why, world()));
    return all;
  }

 private:
  static Scenario load(const std::string& text) {
    auto loaded = load_scenario(text, "groups");
    if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
    return std::get<Scenario>(std::move(loaded));
  }
  Scenario scenario_;
  ScenarioRun run_;
};

}  // namespace netsplit::kafka::groups_stage
