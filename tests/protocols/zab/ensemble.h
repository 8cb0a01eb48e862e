#pragma once
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/zab/server.h"
#include "core/scenario/run.h"

namespace netsplit::zab {

/// Servers s1, s2 ... whose disks take 1 ms. With equal histories the last one wins the election.
struct Ensemble {
  int servers = 3;
  std::string config = {};
  std::string others = {};  ///< further nodes, each with a comma in front
  std::string faults = {};
  std::string network = R"("default": {"latency": "5ms"})";
  std::string until = "5s";

  std::string text() const {
    return fmt::format(R"({{"version": 1, "until": "{}", "defaults": {{"disk": {{"sync": "1ms"}}}}, "nodes": [
        {{"name": "{}", "role": "zab.server", "config": {{{}}}}}{}], "network": {{{}}}, "faults": [{}]}})",
                       until, servers == 1 ? "s1" : fmt::format("s1..s{}", servers), config, others, network, faults);
  }
};

/// A client that writes so many times from this moment on, and never retries.
inline std::string writer(std::string_view name, std::string_view server, std::string_view start, int writes = 1) {
  return fmt::format(R"(, {{"name": "{}", "role": "kv.client", "config": {{"servers": "{}", "reads": 0, "start": "{}",
      "think_time": "0s", "max_operations": {}, "retries": 0}}}})",
                     name, server, start, writes);
}

inline Scenario scenario_of(Expected<Scenario> loaded) {
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  return std::get<Scenario>(std::move(loaded));
}

/// A run to its end, with all its records.
class Played final : RecordSink {
 public:
  explicit Played(const Ensemble& ensemble) : Played(load_scenario(ensemble.text(), "test")) {}
  explicit Played(Expected<Scenario> loaded)
      : scenario_(scenario_of(std::move(loaded))), run_(scenario_, {}, scenario_.until, this) {
    while (!run_.advance(1'000'000)) {}
    while (store_.advance(1'000'000, true)) {}
  }
  const World& world() const { return run_.world(); }
  template <class R = Server>
  const R& role(std::string_view name) const {
    return *world().role(world().find(name)).as<R>();
  }
  bool linearizable() const { return store_.answer() == checkers::Answer::holds; }
  std::vector<std::string_view> broken() const {
    std::vector<std::string_view> claims;
    for (const Violation& v : world().violations())
      if (std::find(claims.begin(), claims.end(), v.claim->name) == claims.end()) claims.push_back(v.claim->name);
    return claims;
  }
  /// When such records were made, from a moment on; with any label if none is given.
  std::vector<Time> times(RecordKind kind, std::string_view label, Time from = {}) const {
    std::vector<Time> found;
    for (const Record& r : records_)
      if (r.kind == kind && r.time >= from && (label.empty() || r.label->name == label)) found.push_back(r.time);
    return found;
  }
  using RecordSink::sent;
  std::size_t sent(std::string_view label, Time from = {}) const { return times(RecordKind::sent, label, from).size(); }

 private:
  void record(RecordId, const Record& r) override { records_.push_back(r); }
  void invoked(OpId op, RecordId id, NodeId client, Time at, const Value& operation) override {
    store_.invoked(op, id, client, at, operation);
  }
  void completed(OpId op, RecordId id, Time at, Outcome outcome, const Value& result) override {
    store_.completed(op, id, at, outcome, result);
  }
  std::vector<Record> records_;
  checkers::StoreWatch store_;
  Scenario scenario_;
  ScenarioRun run_;
};

using Broken = std::vector<std::string_view>;

}  // namespace netsplit::zab
