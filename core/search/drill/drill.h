#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <tuple>
#include <vector>

#include "core/search/drill/cure_trials.h"
#include "core/search/drill/findings.h"
#include "core/search/drill/report.h"

namespace netsplit::drill {

class PagingTrials;
struct Pass;

/// Tries every ordinary fault on the user's system, patches the files against what it finds, and drills them again. The work comes
/// in rounds of independent runs, so threads, workers or other machines can do it, and the result does not depend on how.
class DrillSearch {
 public:
  static Expected<std::unique_ptr<DrillSearch>> begin(Sources sources, AcceptedRisks risks = {});
  ~DrillSearch();

  /// Null when the drill is over. A round is valid until its last result is taken.
  const Round* round() const;
  /// What the round is for, in a few words.
  std::string_view activity() const;
  /// How many results of this round it has.
  std::size_t taken() const { return taken_; }
  /// The result of the round's next task.
  void take(RunResult result);

  /// Of the user's files.
  const Plan& plan() const;
  const std::map<std::string, std::string>& written_names() const { return risks_.written_names; }
  /// Of what is known so far.
  Report report() const;
  /// The files and the scenario with all patches that were tested.
  const Sources& patched() const;

 private:
  enum class Stage : std::uint8_t { faults, cures, pages, excuses, done };
  explicit DrillSearch(AcceptedRisks risks);
  std::optional<InputError> add_pass(Sources sources);
  void end_finished_rounds();
  void end_round();
  bool withdraw_failed_patches();
  const Row* withdrawn_row(const FoundWeakness& finding) const;
  std::string new_unknown(const FoundWeakness& finding, const Pass& last) const;
  bool try_patches();
  void begin_check_of_excuses();
  void add_unexcused_findings(Report& report) const;
  void add_run(const FoundWeakness& finding, Row& row) const;
  void add_fix(const FoundWeakness& finding, Row& row) const;

  AcceptedRisks risks_;
  std::vector<std::unique_ptr<Pass>> passes_;  ///< the first has the user's files; each other has more patches
  std::vector<Row> withdrawn_;                 ///< findings whose patches did not help
  std::optional<CureTrials> cures_;
  std::unique_ptr<PagingTrials> paging_;
  /// The user's files with the kinds, purposes and assumptions of the baseline. Null unless those have changed.
  std::unique_ptr<Pass> unexcused_;
  std::string unchecked_excuses_;  ///< why there is no such pass although they have, as a clause
  std::vector<std::string> warnings_;
  mutable std::map<std::tuple<std::size_t, std::size_t, std::uint64_t>, std::string>
      links_;  ///< by script, fault and seed
  Stage stage_ = Stage::faults;
  std::size_t taken_ = 0;
  std::size_t runs_ = 0;
};

/// Does all the work on the calling thread.
void run_to_end(DrillSearch& search);

}  // namespace netsplit::drill
