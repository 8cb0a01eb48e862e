#pragma once
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/kafka/broker.h"
#include "core/scenario/run.h"
#include "tests/protocols/kafka/script.h"

// A cluster, its run, and what that leaves in the logs, read without the help of the claims.
namespace netsplit::kafka::lab {

inline Scenario scenario_of(Expected<Scenario> loaded) {
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  return std::get<Scenario>(std::move(loaded));
}
inline Scenario scenario_of(const std::string& text) { return scenario_of(load_scenario(text, "test")); }

inline World after(Time until, World world) {
  world.run_until(until);
  return world;
}

template <class R>
const R& role(const World& world, std::string_view name) {
  return *world.role(world.find(name)).as<R>();
}

inline bool breaks(const World& world, std::string_view claim) {
  const auto& all = world.violations();
  return std::any_of(all.begin(), all.end(), [&](const Violation& v) { return v.claim->name == claim; });
}
inline bool breaks(const World& world, const Label& claim) { return breaks(world, claim.name); }

/// Why claims are broken, but for these; empty if none is.
inline std::string broken(const World& world, const std::vector<const Label*>& but = {}) {
  std::string all;
  for (const Violation& v : world.violations())
    if (!has(but, v.claim))
      all += fmt::format("{} at {} ms: {}\n", v.claim->name, v.at / 1ms, with_names(v.why, world));
  return all;
}

/// Controllers, brokers, the producer p and perhaps the consumer c. Settings are the members of a config.
struct TestCluster : Script {
  std::string brokers = "b1..b3";
  std::string settings = R"("default.replication.factor": 3, "min.insync.replicas": 2)";
  std::string controllers = "k";
  std::string controller_settings;
  std::string producer = R"("rate": 0)";
  std::string consumer;  ///< empty: there is none
  std::string mutation;
  Duration latency = 5ms;

  void send(std::uint64_t at, int count) { tell(at, "p", fmt::format(R"("send": {{"count": {}}})", count)); }
  Scenario scenario(Time until) const {
    return scenario_of(fmt::format(
        R"({{"version": 1, "until": "{}ms", {}"defaults": {{"disk": {{"sync": "2ms"}}}}, "nodes": [
          {{"name": "{}", "role": "kafka.controller", "config": {{{}}}}},
          {{"name": "{}", "role": "kafka.broker", "config": {{{}}}}},
          {{"name": "p", "role": "kafka.producer", "config": {{{}}}}}{}],
          "network": {{"default": {{"latency": "{}ms"}}}}, "faults": [{}]}})",
        until / 1ms, mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", mutation), controllers,
        controller_settings, brokers, settings, producer,
        consumer.empty() ? ""
                         : fmt::format(R"(, {{"name": "c", "role": "kafka.consumer", "config": {{{}}}}})", consumer),
        latency / 1ms, faults));
  }
  /// It can be run on from there.
  World run(Time until) const { return after(until, World(scenario(1h).spec)); }
};

/// A run that is looked at while it goes on.
struct Play {
  Scenario scenario;
  ScenarioRun run{scenario, {}, scenario.until};

  Play& to(Time moment) {
    while (!run.advance_to(moment, 1'000'000)) {}
    return *this;
  }
  Play& to_end() { return to(scenario.until); }
  /// False at the end.
  bool step() { return !run.advance(1); }
  const World& world() const { return run.world(); }
  bool breaks(const Label& claim) const { return lab::breaks(world(), claim); }
  std::string broken(const std::vector<const Label*>& but = {}) const { return lab::broken(world(), but); }

  template <class R>
  std::vector<const R*> all() const {
    std::vector<const R*> found;
    for (std::size_t i = 0; i < world().nodes(); ++i)
      if (const R* one = world().role(node_id(i)).template as<R>()) found.push_back(one);
    return found;
  }
  /// Among those with this role, counted from 1.
  template <class R>
  const R& nth(std::size_t number) const {
    std::size_t seen = 0;
    for (std::size_t i = 0;; ++i) {
      if (i == world().nodes()) FAIL("there are only " << seen << " nodes with this role");
      if (const R* one = world().role(node_id(i)).template as<R>(); one && ++seen == number) return *one;
    }
  }

  /// For each partition of the topic that has one, the broker that leads it in the highest epoch.
  std::map<PartitionId, const Broker*> leaders(std::string_view topic) const {
    std::map<PartitionId, const Broker*> latest;
    for (const Broker* broker : all<Broker>())
      for (PartitionId id = 0; id < broker->replicas.size(); ++id) {
        if (!broker->leads(id) || broker->image().topic_of(id).name != topic) continue;
        const Broker*& best = latest[id];
        if (!best || broker->replicas[id].state.leader_epoch > best->replicas[id].state.leader_epoch) best = broker;
      }
    return latest;
  }
  /// Of a topic's first partition, with that partition; null if nobody leads it.
  std::pair<const Broker*, PartitionId> leader(std::string_view topic) const {
    for (const auto& [id, broker] : leaders(topic))
      if (id == broker->image().topic_of(id).first) return {broker, id};
    return {};
  }
  std::vector<const Log*> logs(std::string_view topic) const {
    std::vector<const Log*> found;
    const auto latest = leaders(topic);
    found.reserve(latest.size());
    for (const auto& [id, broker] : latest) found.push_back(&broker->disk.logs[id]);
    return found;
  }
  /// The records that are in no transaction or before a commit marker, sorted, each as often as it is there.
  std::vector<std::pair<std::uint64_t, std::uint32_t>> committed(std::string_view topic) const {
    std::vector<std::pair<std::uint64_t, std::uint32_t>> names;
    for (const Log* log : logs(topic)) {
      std::map<ProducerId, bool> commits;
      for (std::size_t i = log->batches.size(); i-- > 0;) {
        const Batch& batch = log->batches[i].batch();
        if (batch.is_marker()) commits[batch.producer] = batch.kind == Batch::Kind::commit;
        if (batch.transaction != 0 && !commits[batch.producer]) continue;
        for (const Records& records : batch.records)
          for (std::uint32_t n = 0; n < records.count; ++n) names.emplace_back(records.source(), records.number + n);
      }
    }
    std::sort(names.begin(), names.end());
    return names;
  }
};

}  // namespace netsplit::kafka::lab
