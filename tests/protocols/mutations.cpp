#include "tests/protocols/mutations.h"

#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <vector>

#include "core/checkers/transactions/transaction_claims.h"
#include "core/protocols/catalog.h"
#include "core/scenario/run.h"
#include "scenarios_embedded.h"
#include "tests/kept_table.h"
#include "tests/search/explore/systems.h"
#include "tests/thorough.h"

namespace netsplit {
namespace {

constexpr std::uint64_t kTrials = 5;
constexpr std::uint64_t kSeedsOfATrial = 200;
constexpr std::uint64_t kMostStates = 300'000;
constexpr const char* kLine = "{:21}  {:26} {:21} {:45} {:20} {}\n";

bool breaks_in(const std::string& text, std::string_view claim) {
  const auto loaded = load_scenario(text, "random");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  const bool of_answers = checkers::isolation_claimed(claim) != nullptr;
  checkers::StoreWatch store;
  ScenarioRun run(scenario, {}, scenario.until, of_answers ? &store : nullptr);
  while (!run.advance(1'000'000)) {}
  const std::string claims[] = {std::string(claim)};
  for (const auto& verdict : checkers::judge_transactions(store.transactions(), claims, scenario.spec.hosts))
    if (verdict.claim == claim) return verdict.answer == checkers::Answer::broken;
  const auto& violations = run.world().violations();
  return std::any_of(violations.begin(), violations.end(), [&](const Violation& v) { return v.claim->name == claim; });
}

bool breaks(const RandomFamily& family, const RoleEntry& role, std::size_t mutation, std::uint64_t seed) {
  const MutationEntry& entry = role.mutations[mutation];
  if (family.breaks) return family.breaks(seed, mutation, entry.caught_by);
  const auto breaks_with = [&](std::string_view name) {
    Rng rng = Rng::stream(seed, family.roles);
    return breaks_in(family.random_text(rng, name), entry.caught_by);
  };
  return breaks_with(entry.name) && !(family.promises_less && breaks_with(""));
}

/// The run of this trial in which the claim was broken first, from 1 on; 0 when it was in none.
std::uint64_t runs_until_caught(const RandomFamily& family, const RoleEntry& role, std::size_t mutation,
                                std::uint64_t trial) {
  for (std::uint64_t run = 1; run <= kSeedsOfATrial; ++run)
    if (breaks(family, role, mutation, trial * 10'000 + run)) return run;
  return 0;
}

/// "in 10 choices": the shortest way on which an adversary breaks the claim, among so many states.
std::string by_adversary(const RandomFamily& family, const MutationEntry& entry) {
  if (!family.small_text) return "-";
  const World world = search::taken_over(family.small_text(entry.name));
  search::ExploreOptions options;
  options.states = kMostStates;
  options.faults.crash = 1;
  if (family.timeouts > 0) options.faults.timeout = family.timeouts;
  search::Explorer explorer(world, options);
  while (explorer.advance(10'000)) {}
  if (!explorer.broken()) return fmt::format("not in {} states", explorer.counts().distinct);
  CHECK(explorer.broken()->finding.claim->name == entry.caught_by);
  return fmt::format("in {} choices", explorer.path().size() - 1);
}

/// The built-in scenarios that are run with a mutation.
std::vector<Scenario> mutated_scenarios() {
  std::vector<Scenario> found;
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    auto loaded = load_scenario(embedded.text, embedded.name);
    if (auto* scenario = std::get_if<Scenario>(&loaded); scenario && !scenario->mutation.empty())
      found.push_back(std::move(*scenario));
  }
  return found;
}
/// Those of them that are run with this mutation and break the claim.
std::string scenarios_that_catch(std::string_view mutation, std::string_view claim) {
  static const std::vector<Scenario> all = mutated_scenarios();
  std::string found;
  for (const Scenario& scenario : all)
    if (scenario.mutation == mutation && scenario.expected.breaks(claim))
      found.append(found.empty() ? "" : ", ").append(scenario.name);
  return found;
}

std::string line_of(const RandomFamily& family, const RoleEntry& role, std::size_t mutation) {
  const MutationEntry& entry = role.mutations[mutation];
  std::vector<std::uint64_t> runs;
  for (std::uint64_t trial = 1; trial <= kTrials; ++trial)
    if (const std::uint64_t run = runs_until_caught(family, role, mutation, trial)) runs.push_back(run);
  std::sort(runs.begin(), runs.end());
  const std::string by_chance = runs.empty() ? fmt::format("not in {} random runs", kTrials * kSeedsOfATrial)
                                             : fmt::format("in {} of {} trials, median of those: run {}", runs.size(),
                                                           kTrials, runs[runs.size() / 2]);
  const std::string scenarios = scenarios_that_catch(entry.name, entry.caught_by);
  const std::string adversary = by_adversary(family, entry);
  CHECK((!runs.empty() || !scenarios.empty() || adversary.starts_with("in ")));
  return fmt::format(fmt::runtime(kLine), role.name, entry.name, entry.caught_by, by_chance, adversary,
                     scenarios.empty() ? "-" : scenarios);
}

}  // namespace

void check_mutations(const RandomFamily& family) {
  long_pass_only("the table is that of the native build");
  std::string table =
      fmt::format(fmt::runtime(kLine), "role", "mutation", "claim that catches it",
                  fmt::format("by random faults, {} runs a trial", kSeedsOfATrial), "by an adversary", "by scenario");
  for (const RoleEntry& role : catalog()) {
    if (!role.name.starts_with(family.roles)) continue;
    for (std::size_t m = 0; m < role.mutations.size(); ++m) table += line_of(family, role, m);
  }
  const std::string path = fmt::format("{}/tests/protocols/{}/mutations.txt", NETSPLIT_SOURCE_DIR, family.folder);
  CHECK(kept_table(path.c_str(), table) == table);
}

}  // namespace netsplit
