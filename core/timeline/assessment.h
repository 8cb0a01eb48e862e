#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocols/review.h"
#include "core/scenario/scenario.h"
#include "core/text/json_text.h"
#include "core/timeline/health.h"

// The one verdict on a run. The commands and the page differ in how they play a run, and not in what its facts mean.
namespace netsplit::search {

/// In order of gravity.
enum class Status : std::uint8_t { holds, unknown, violated };
/// What a run has to keep.
enum class Require : bool { claims, health_too };

/// One reason for which a run is no all-clear.
struct RunFinding {
  enum class Rule : std::uint8_t {
    claim_broken,
    never_started,
    bad_health,
    input_not_modelled,
    run_stopped,
    claim_unknown,
    claim_open,  ///< The run was meant to end before the claim's deadline.
    health_unknown,
    fault_missed,   ///< A step of the script hit nothing.
    drill_finding,  ///< An ordinary fault does harm that the user has not accepted.
  };
  Rule rule = Rule::claim_broken;
  std::string claim = {};  ///< Empty if it is about the whole run.
  bool operator==(const RunFinding&) const = default;
};

struct Assessment {
  std::vector<RunFinding> findings;  ///< Each once, in the order of their rules.
  InputReview input = {};            ///< Empty unless the run was made from the user's files.

  Status status(Require require = Require::claims) const;
  std::vector<std::string> claims_with(RunFinding::Rule rule) const;
  /// Makes it that of several runs.
  void add(const Assessment& other);
  /// The status and the ids of the rules are released names.
  JsonText json(Require require = Require::claims) const;
  bool operator==(const Assessment&) const = default;
};

/// What is known of a run, whoever played it.
struct RunFacts {
  std::vector<std::string> broken = {};
  std::vector<std::string> unknown = {};  ///< Claims that could not be judged, or that unsupported input could change.
  std::vector<std::string> open = {};
  bool stopped = false;  ///< by a budget
  bool has_unsupported_input = false;
  bool failed_to_start = false;
  std::optional<HealthStatus> health = {};  ///< Nothing if it is not asked.
  bool has_missed_fault = false;
  bool has_drill_finding = false;
  const InputReview* input = nullptr;
};

/// The facts that the scenario and the run's monitors give. Claims about the clients' history and health are left to the caller.
RunFacts facts_of(const Scenario& scenario, const World& world, bool stopped);

Assessment assess(const RunFacts& facts);

}  // namespace netsplit::search
