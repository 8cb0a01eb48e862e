#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/checkers/store_watch.h"
#include "core/checkers/transaction_claims.h"
#include "core/scenario/run.h"
#include "core/timeline/recorder.h"
#include "web/model/run/run_index.h"

namespace netsplit {

/// What a checker says about an operation.
struct OperationMark {
  Tone tone = Tone::plain;
  std::string words;
};

/// Judges what the clients of the open run see, while it grows: a little in each frame, and the rest when nothing moves.
class StoreJudge {
 public:
  /// Reads the operations that came since the last call; all of them anew when it is another run or another future.
  void follow(const Recorder& recorder, const RunIndex::Edition& edition);
  /// A frame's share of thinking. `resting`: nothing else is under way, so there is time for everything.
  void think(bool resting);
  /// There is something left to think about when the run rests.
  bool thinking() const { return !store_.up_to_date() || transactions_wait(); }

  /// True when nobody asked anything, or when operations had been thinned out before they were read: a history without its
  /// beginning tells nothing.
  bool empty() const { return store_.empty() || !whole_; }
  const checkers::StoreWatch& store() const { return store_; }
  /// Null unless an answer that no order explains was given by the moment shown.
  const checkers::Witness* broken(const World& world) const;
  /// Judges the weaker promises that the scenario names, when the run rests and something has come since.
  void judge_weaker(const Scenario& scenario, const World& world);
  /// As far as they were judged; what breaks one may be later than the moment shown.
  const std::vector<LevelVerdict>& weaker() const { return weaker_; }
  /// Judges a database's transactions, all at once: when the run rests, and when they have grown by a quarter and are few enough
  /// for a frame.
  void judge_transactions(const Scenario& scenario, bool resting);
  /// As far as they were judged; what breaks one may be later than the moment shown. Unknown, with the reason in the user's
  /// language, where too much has come since.
  const std::vector<checkers::IsolationVerdict>& isolation() const { return isolation_; }
  /// The weakest of them that was broken by the moment shown, or null.
  const checkers::IsolationVerdict* broken_isolation(const World& world) const;
  /// What it has to do with that answer, or with a broken level of isolation.
  std::optional<OperationMark> mark(OpId operation, const World& world) const;

 private:
  void read(const Operation& op);
  bool transactions_wait() const { return transactions_judged_ != store_.transactions().ended(); }
  void leave_open(const char* why);

  checkers::StoreWatch store_;
  RunIndex::Edition edition_;
  bool whole_ = true;
  std::size_t seen_ = 0;    ///< operations read
  std::vector<OpId> open_;  ///< of them, those that had no end yet
  std::vector<LevelVerdict> weaker_;
  std::size_t weaker_judged_ = 0;  ///< operations known then
  std::vector<checkers::IsolationVerdict> isolation_;
  std::size_t transactions_judged_ = 0;  ///< that had ended then
};

}  // namespace netsplit
