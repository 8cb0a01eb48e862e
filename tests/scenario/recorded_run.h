#pragma once
#include <fmt/format.h>

#include <string>

#include "core/base/rng.h"
#include "core/scenario/run.h"

namespace netsplit {

/// What identifies a run in tests/scenario/records: the hash of its records, and their number.
inline std::string records_of(const World& world) {
  return fmt::format("{:016x} {}", world.records_hash(), world.records());
}

/// Plays the scenario with another seed and random faults, for at most 30,000 events, and says what its records were.
/// `steps`: how long its own run is. Faults are placed by events, so that they hit the busy moments of any scenario.
inline std::string records_with_faults(Scenario scenario, std::uint64_t steps) {
  Rng rng = Rng::stream(1, "faults", scenario.name);
  scenario.spec.seed = rng.below(1'000'000);
  ScenarioRun run(scenario, {}, scenario.until);
  constexpr std::uint64_t kFaults = 4;
  const std::uint64_t stretch = std::min<std::uint64_t>(steps, 30'000) / (2 * kFaults + 2) + 1;
  for (std::uint64_t i = 0; i < kFaults && !run.advance(stretch); ++i) {
    const NodeId node = node_id(rng.below(run.world().nodes()));
    const NodeId other = node_id(rng.below(run.world().nodes()));
    const std::uint64_t kind = rng.below(3);
    run.place(kind == 0   ? Command(command::Crash{node})
              : kind == 1 ? Command(command::Pause{node})
                          : Command(command::Cut{"cut", {node}, {other}}));
    if (run.advance(stretch)) break;
    run.place(kind == 0   ? Command(command::Restart{node})
              : kind == 1 ? Command(command::Resume{node})
                          : Command(command::Heal{"cut"}));
  }
  run.advance(2 * stretch);
  return records_of(run.world());
}

}  // namespace netsplit
