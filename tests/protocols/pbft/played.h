#pragma once
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/kv/kv_client.h"
#include "core/protocols/pbft/claims.h"
#include "core/scenario/run.h"

namespace netsplit::pbft {

/// A run to its end, with its messages, notes and disk writes counted by name.
class Played final : RecordSink {
 public:
  explicit Played(const std::string& text) : Played(load_scenario(text, "test")) {}
  explicit Played(const Expected<Scenario>& loaded) {
    if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
    const auto& scenario = std::get<Scenario>(loaded);
    ScenarioRun run(scenario, {}, scenario.until, this);
    while (!run.advance(1'000'000)) {}
    while (store_.advance(1'000'000, true)) {}
    REQUIRE_FALSE(run.stopped_because());
    writes = run.records(RecordKind::synced);
    world_ = run.world();
  }

  template <class R>
  const R& role(std::string_view name) const {
    return *world_->role(world_->find(name)).as<R>();
  }
  const Server& server(std::string_view name) const { return role<Server>(name); }
  const kv::Client& client(std::string_view name) const { return role<kv::Client>(name); }
  std::uint64_t count(std::string_view label) const { return counts_.contains(label) ? counts_.at(label) : 0; }
  /// All messages of the protocol itself.
  std::uint64_t among_replicas() const {
    std::uint64_t sum = 0;
    for (const auto& [label, n] : counts_) sum += label.starts_with("pbft.") ? n : 0;
    return sum;
  }
  bool breaks(const Label& claim) const {
    const auto& all = world_->violations();
    return std::any_of(all.begin(), all.end(), [&](const Violation& v) { return v.claim == &claim; });
  }
  /// The first thing that went wrong, or nothing.
  std::string wrong() const {
    if (!world_->violations().empty())
      return fmt::format("{}: {}", world_->violations()[0].claim->name, world_->violations()[0].why);
    return store_.answer() == checkers::Answer::holds ? "" : "Linearizability";
  }
  std::uint64_t writes = 0;

 private:
  void record(RecordId, const Record& r) override {
    if (r.kind == RecordKind::sent || r.kind == RecordKind::note) ++counts_[r.label->name];
  }
  void invoked(OpId op, RecordId id, NodeId client, Time at, const Value& operation) override {
    store_.invoked(op, id, client, at, operation);
  }
  void completed(OpId op, RecordId id, Time at, Outcome outcome, const Value& result) override {
    store_.completed(op, id, at, outcome, result);
  }

  checkers::StoreWatch store_;
  std::map<std::string_view, std::uint64_t> counts_;
  std::optional<World> world_;
};

/// Servers s1 to sn, the library `lib` and the client `c`. Options and faults are pieces of JSON.
struct Cluster {
  int n = 4;
  std::string server = {};
  std::string asks = "lib";
  std::string client = R"("max_operations": 10)";
  std::string faults = {};
  std::string latency = R"("10ms")";
  std::string until = "10s";
  std::string sync = "0s";
  std::string expect = {};

  std::string text() const {
    return fmt::format(
        R"({{"version": 1, "until": "{1}", "nodes": [
          {{"name": "s1..s{0}", "role": "pbft.server", "config": {{{2}}}, "disk": {{"sync": "{7}"}}}},
          {{"name": "lib", "role": "pbft.library", "config": {{"replicas": "s1..s{0}"}}}},
          {{"name": "c", "role": "kv.client", "config": {{"servers": "{3}", "keys": 2, {4}}}}}],
          "network": {{"default": {{"latency": {5}}}}}, "faults": [{6}], "expect": {{{8}}}}})",
        n, until, server, asks, client, latency, faults, sync, expect);
  }
};

/// A line of the script: `request` is "equivocate" or another way to lie.
inline std::string told(std::string_view node, std::string_view request, std::string_view to = {},
                        std::string_view at = "0s") {
  return fmt::format(R"({{"at": "{}", "do": "tell", "node": "{}", "request": {{"{}": {{{}}}}}}})", at, node, request,
                     to.empty() ? "" : fmt::format(R"("to": "{}")", to));
}

}  // namespace netsplit::pbft
