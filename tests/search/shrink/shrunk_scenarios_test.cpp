#include <catch2/catch_test_macros.hpp>

#include "core/search/shrink/shrink.h"
#include "scenarios_embedded.h"
#include "tests/thorough.h"

// The shrinker runs many scenarios that no person would write, so every family has to survive it.
namespace netsplit::shrunk_scenarios_test {
namespace {

void check_shrinks(const Scenario& scenario, std::uint64_t budget) {
  const std::string& claim = scenario.expected.broken.front();
  INFO(scenario.name << " breaks " << claim);
  search::Shrinker shrinker(scenario, {}, scenario.until, claim, budget);
  while (!shrinker.advance(100'000)) {}
  CHECK(shrinker.best());
  if (!shrinker.best()) return;
  CHECK(shrinker.best()->broken.claim == claim);
  CHECK(shrinker.best()->size.weight() <= shrinker.before()->weight());
}

}  // namespace

TEST_CASE("shrinking a cluster tries it without etcd and without its API server", "[shrunk scenarios]") {
  check_shrinks(std::get<Scenario>(load_builtin("kubernetes/two_pods_one_name")), 30'000);
}

TEST_CASE("every built-in scenario that breaks a claim can be shrunk", "[shrunk scenarios]") {
  long_pass_only("it plays each of these scenarios many times");
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    const Scenario scenario = std::get<Scenario>(load_scenario(embedded.text, embedded.name));
    if (!scenario.expected.broken.empty()) check_shrinks(scenario, 300'000);
  }
}

}  // namespace netsplit::shrunk_scenarios_test
