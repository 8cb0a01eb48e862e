#pragma once
#include <string>
#include <vector>

#include "core/search/seed_result.h"

namespace netsplit::cli {

struct LiveOptions {
  std::vector<std::string> command;
  bool prints_logs = false;
  bool prints_messages = false;
};

struct LiveResult {
  search::SeedResult verdict;
  std::string recording;  ///< A scenario that replays the run; empty if the run is too long for one.
  Duration lag{};         ///< The most by which the simulation fell behind the wall clock.
  std::string log;        ///< The last lines of a process that failed or did not answer, and the last faults.
};

/// Plays the scenario at the speed of the wall clock, with a process for each node that waits for a program.
/// Throws std::system_error if one cannot be started. REQUIRES: the scenario is an empty recording.
LiveResult run_live(const Scenario& scenario, const LiveOptions& options);

}  // namespace netsplit::cli
