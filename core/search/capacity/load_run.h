#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/search/capacity/cost.h"
#include "core/timeline/resources/account.h"

namespace netsplit::capacity {

/// A zone or a region whose machines have crashed. Without a name, nothing has.
struct Outage {
  enum class Of : std::uint8_t { zone, region };
  Of of = Of::zone;
  std::string name;
  std::vector<NodeId> nodes;
};
/// One for each zone, or each region, of the system's own machines; none if there are fewer than two.
std::vector<Outage> outages_of(const Scenario& scenario, Outage::Of of);

/// Those for errors and latency. The others are about the scenario's own script.
std::vector<Objective> load_objectives(const Scenario& scenario);

/// Whether more load needs more of it, up to a point at which requests suffer. A disk takes larger batches instead, a cache
/// evicts, and a backlog is the effect of too few workers.
bool limits_load(resource::Kind kind);
/// The demand, as a share of the capacity. Unlike utilisation, it can be above 1.
double share_needed(const resource::Use& use);

/// What came of a steady load.
struct LoadResult {
  enum class Miss : std::uint8_t {
    none,
    objective,  ///< The one that is called `what`.
    health,     ///< `what` is the symptom, or why health is unknown.
    backlog,    ///< A resource has less than is asked of it, so that requests would suffer in a longer run.
    budget,     ///< The run was stopped, or could not be judged, for the reason `what`.
  };
  double load = 0;
  double arrived = 0;  ///< The requests a second that came by chance while `uses` was measured.
  Miss miss = Miss::none;
  std::string what;
  std::vector<resource::Use> uses;  ///< In the second half of the load. So is `usage`.
  std::vector<double> usage;        ///< As from UsageMeter::monthly.
  std::vector<bool> is_there;       ///< By node, at the end.
  Duration p99{};
  double events_per_request = 0;
};

/// Runs a scenario at a steady load, without its script.
class LoadRun {
 public:
  /// The load lasts for `length`, and begins only when failovers after the outage have had time. REQUIRES: the scenario has a load.
  LoadRun(const Scenario& scenario, const Outage& outage, double load, Duration length);
  ~LoadRun();
  LoadRun(const LoadRun&) = delete;
  LoadRun& operator=(const LoadRun&) = delete;

  /// Goes on for about so many events; true when there is a result. REQUIRES: there is none yet.
  bool advance(std::uint64_t events);
  const LoadResult& result() const { return result_; }
  std::uint64_t events() const;

 private:
  struct Run;
  void judge();

  std::vector<Objective> objectives_;
  std::unique_ptr<Run> run_;  ///< Null if the changed scenario does not load.
  LoadResult result_;
};

}  // namespace netsplit::capacity
