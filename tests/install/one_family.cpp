// A program with the engine and Raft alone: it runs a cluster, and refuses a scenario of another family.
#include <iostream>
#include <string_view>
#include <variant>

#include "core/scenario/run.h"

int main() {
  using namespace netsplit;
  constexpr std::string_view kCluster = R"({"version": 1, "nodes": [{"name": "s1", "role": "raft.server"},
    {"name": "s2", "role": "raft.server"}, {"name": "s3", "role": "raft.server"}]})";
  const auto loaded = load_scenario(kCluster, "cluster");
  if (const auto* error = std::get_if<InputError>(&loaded)) {
    std::cerr << error->line() << '\n';
    return 2;
  }
  const Scenario& scenario = std::get<Scenario>(loaded);
  ScenarioRun run(scenario, {}, scenario.until);
  while (!run.advance(100'000)) {}
  for (const Verdict& verdict : run.verdicts())
    std::cout << verdict.claim->name << (verdict.violations == 0 ? " holds\n" : " is broken\n");

  const auto other = load_builtin("course/kafka_acks");
  if (const auto* error = std::get_if<InputError>(&other)) std::cout << "refused: " << error->line() << '\n';
  return run.world().violations().empty() ? 0 : 1;
}
