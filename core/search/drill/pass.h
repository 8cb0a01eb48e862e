#pragma once
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/search/drill/findings.h"

namespace netsplit::drill {

/// One whole drill of one state of the files. It must stay in its place.
struct Pass {
  /// Slices that `earlier` has, too, are not run again.
  Pass(Sources given, Plan planned, const AcceptedRisks& risks, const Pass* earlier);

  /// REQUIRES: the results come in the order of the round's tasks.
  void take(const Task& task, RunResult result);
  std::vector<Unknown> unknown() const;
  /// What its runs so far would have found if nothing were tolerated or accepted.
  std::vector<FoundWeakness> findings_without_tolerance() const;
  /// Makes a new round of the deferred tasks.
  void resume();

  Sources sources;
  Plan plan;
  Round round;
  Survey survey;
  /// Runs of a busy scenario that may turn out to be needless: in the first pass its further seeds, and in the others all but the
  /// worst runs so far.
  std::vector<Task> deferred;
  bool has_tried_cures = false;
  bool over = false;
  std::vector<FoundWeakness> findings;  ///< once it is over
  std::vector<std::string> patched;     ///< the ids of those whose edits the next pass has

 private:
  void add_tasks(std::size_t index, const Pass* earlier);

  std::vector<std::vector<std::pair<Task, RunResult>>> results_;  ///< by slice
  /// The seeds and the names of the faults that gave the worst run of a finding in any earlier pass.
  std::set<std::pair<std::uint64_t, std::string>> worst_runs_;
};

}  // namespace netsplit::drill
