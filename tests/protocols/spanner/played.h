#pragma once
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/database/client.h"
#include "core/protocols/spanner/server.h"
#include "core/scenario/run.h"

namespace netsplit::spanner {

/// A run that can be looked at on its way.
class Played {
 public:
  explicit Played(const std::string& text) : scenario_(loaded(text)), run_(scenario_, {}, scenario_.until, &store_) {}
  Played& to(Time moment) {
    while (!run_.advance_to(moment, 1'000'000)) {}
    return *this;
  }
  Played& to_end() { return to(scenario_.until); }
  const Server& server(std::size_t node) const { return *run_.world().role(node_id(node)).as<Server>(); }
  const database::Client& client(std::size_t node) const {
    return *run_.world().role(node_id(node)).as<database::Client>();
  }
  /// The claims that broke and the promised levels that do not surely hold, a line for each.
  std::string wrongs() {
    std::string all;
    for (const Violation& v : run_.world().violations()) all.append(v.claim->name).append(": " + v.why + "\n");
    while (store_.advance(1'000'000, true)) {}
    const auto levels = judge_levels(scenario_, store_, run_.world());
    for (const LevelVerdict& v : levels)
      if (v.answer != checkers::Answer::holds) all += v.claim + ": " + v.why + "\n";
    return levels.empty() ? all + "nothing was judged" : all;
  }

 private:
  static Scenario loaded(const std::string& text) {
    auto result = load_scenario(text, "spanner");
    if (const auto* error = std::get_if<InputError>(&result)) FAIL(error->line());
    return std::get<Scenario>(std::move(result));
  }
  Scenario scenario_;
  checkers::StoreWatch store_;
  ScenarioRun run_;
};

}  // namespace netsplit::spanner
