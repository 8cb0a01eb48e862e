// HotStuff in random runs: it keeps its claims, clients see one store, they are served, and in the end it is quiet.
#include "tests/protocols/hotstuff/random_runs.h"

#include <catch2/catch_test_macros.hpp>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/hotstuff/server.h"
#include "core/protocols/kv/kv_client.h"
#include "core/scenario/run.h"
#include "tests/thorough.h"

namespace netsplit::hotstuff::random_runs_test {
namespace {

void check_run(std::uint64_t seed, bool faults) {
  Rng rng = Rng::stream(seed, "hotstuff");
  const std::string text = random_run(rng, "", faults);
  INFO("seed " << seed << ": " << text);
  const auto loaded = load_scenario(text, "random");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  checkers::StoreWatch store;
  ScenarioRun run(scenario, {}, scenario.until, &store);
  while (!run.advance(1'000'000)) {}
  while (store.advance(1'000'000, true)) {}
  const World& world = run.world();
  for (const Violation& v : world.violations()) FAIL(v.claim->name << ": " << v.why);
  REQUIRE(store.answer() == checkers::Answer::holds);
  REQUIRE(world.role(world.find("late")).as<kv::Client>()->ok == 3);
  // A liar may wait for ever for answers that its own silence prevents, and the leader keeps asking those that don't answer.
  for (std::size_t i = 0; i < world.nodes(); ++i)
    if (const auto* server = world.role(node_id(i)).as<Server>(); server && !server->liar.has_lied)
      for (const auto& armed : world.timers(node_id(i)))
        REQUIRE((faults && armed.timer.is(parts::kReminderTimer) && server->core.leader() == node_id(i)));
  if (!faults) REQUIRE(world.role(world.find("s1")).as<Server>()->core.disk.known.timeout.of.view == 0);
}

TEST_CASE("without faults HotStuff serves everybody, and no leader is replaced", "[property][hotstuff]") {
  for (std::uint64_t seed = 1; seed <= thorough(1000u, 30u); ++seed) check_run(seed, false);
}

TEST_CASE("HotStuff is linearizable and live with f liars or dead servers, after outages and loss",
          "[property][hotstuff]") {
  for (std::uint64_t seed = 1; seed <= thorough(1000u, 30u); ++seed) check_run(seed, true);
}

}  // namespace
}  // namespace netsplit::hotstuff::random_runs_test
