#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/search/drill/risks.h"
#include "core/search/drill/runner.h"

namespace netsplit::drill {

/// For a harm that follows the fault of one part, and that no family explains.
inline constexpr const char* kDependencyRule = "depends-on";

/// The harms that have one cause.
struct FoundWeakness {
  Weakness weakness;
  Harm worst;  ///< without `fault` and `run`
  std::size_t system = 0;
  std::string fault;  ///< the name of the one with the worst harm
  Task task;          ///< its run; its script is an index into Plan::slices
  Task first_task;    ///< the worst run of the first seed that shows it
  std::int64_t first_damage = 0;
  Time end{};
  std::uint64_t records_hash = 0;
  std::vector<std::string> faults;   ///< all that did such harm
  std::vector<std::string> entries;  ///< those whose users need the victim
  std::vector<std::uint64_t> seeds;  ///< those in which any of them did
  std::vector<std::string> claims;   ///< all that were broken
  bool may_last = false;             ///< some of its harm did not end by itself
  const AcceptedRisks::Risk* accepted = nullptr;
  bool has_new_excuse = false;  ///< a risk would accept it, but none did when the baseline was made

  bool hits_entry = false;  ///< no guessed call lies between the users and the victim

  bool has_run() const { return weakness.trigger.empty(); }
  bool needs_fix() const { return !accepted && weakness.level != ReportLevel::info; }
};

/// A broken claim is worse than an outage, and that is worse than a degradation. Of two that are alike, the longer is worse.
bool is_worse(const Harm& a, const Harm& b);

/// Collects the findings of one whole drill. The plan, the sources and the risks must outlive it.
class Survey {
 public:
  Survey(const Plan& plan, const Sources& sources, const AcceptedRisks& risks);

  /// REQUIRES: the run without a fault comes before the others of its seed and slice.
  void take(Task task, RunResult result);
  /// Worst first, and those that are accepted last.
  std::vector<FoundWeakness> findings() const;
  const std::vector<Unknown>& unknown() const { return unknown_; }
  /// The longest disruption of clients that is no finding, as a clause; empty if there was none.
  const std::string& longest_ordinary() const { return ordinary_; }

 private:
  void judge(const Harm& harm, Task task, const RunResult& result);
  Weakness weakness_of_unexplained(const Harm& harm, const World& world) const;
  /// Adds the name of the set to the id.
  void qualify(Weakness& weakness, std::size_t system) const;
  void add(Weakness weakness, const Harm& harm, Task task, const RunResult& result);

  const Plan& plan_;
  const Sources& sources_;
  const AcceptedRisks& risks_;
  std::map<std::pair<std::size_t, std::uint64_t>, std::vector<Harm>> without_fault_;  ///< by slice and seed
  std::vector<FoundWeakness> findings_;
  std::map<std::string, std::size_t> by_id_;
  std::vector<Unknown> unknown_;
  std::string ordinary_;
  Duration ordinary_length_{};
};

/// "deployment/web is down for 5 min 50 s", "requests of users are slow for more than 2 min".
std::string harm_words(const Harm& harm, const std::string& victim);

}  // namespace netsplit::drill
