#pragma once
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/linearizability/store_watch.h"
#include "core/scenario/run.h"

namespace netsplit {

/// A run to its end: which claims it broke, and what its clients saw of that.
struct Judged {
  std::vector<Violation> violations;
  checkers::Answer linearizable = checkers::Answer::unknown;
  std::vector<LevelVerdict> levels;  ///< those that the scenario expects something of, and what a database promised

  bool breaks(std::string_view claim) const {
    return std::any_of(violations.begin(), violations.end(),
                       [&](const Violation& v) { return v.claim->name == claim; });
  }
  bool clients_see_broken(std::string_view level) const {
    if (level == checkers::kLinearizability.name) return linearizable == checkers::Answer::broken;
    return std::any_of(levels.begin(), levels.end(),
                       [&](const LevelVerdict& v) { return v.claim == level && v.answer == checkers::Answer::broken; });
  }
};

inline Judged judged(const std::string& text) {
  const auto loaded = load_scenario(text, "random");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  checkers::StoreWatch store;
  ScenarioRun run(scenario, {}, scenario.until, &store);
  while (!run.advance(1'000'000)) {}
  while (store.advance(1'000'000, true)) {}
  return {run.world().violations(), store.answer(), judge_levels(scenario, store, run.world())};
}

}  // namespace netsplit
