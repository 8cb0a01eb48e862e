#pragma once
#include <optional>
#include <string>
#include <vector>

#include "web/model/run/story.h"

namespace netsplit {

/// Announces the run's events to screen readers as they happen. It reports only changes of roles and of what works, and
/// at most one sentence in `kRest` seconds. A waiting sentence is dropped when a more important one follows.
class Announcer {
 public:
  static constexpr double kRest = 1.5;
  static constexpr std::size_t kWaiting = 3;  ///< sentences that may wait

  /// How much a record matters to a listener; 0: not at all.
  static int weight(const Record& record);

  /// Called after a seek. The events that were skipped are not announced.
  void jump(const Timeline& timeline) { told_to_ = timeline.world().records(); }
  /// Looks at what has happened since the last call.
  void follow(const Timeline& timeline);
  /// Queues another sentence with this weight.
  void offer(std::string words, int weight);
  /// Called when something else was just said, which a sentence from here would interrupt.
  void heard(double now) { silent_until_ = now + kRest; }
  /// The sentence to say now, if there is one.
  std::optional<std::string> next(double now);
  /// Whether a sentence is due.
  bool due(double now) const { return !waiting_.empty() && now >= silent_until_; }
  void clear() { waiting_.clear(); }

 private:
  struct Sentence {
    std::string words;
    int weight = 0;
  };
  RecordId told_to_ = 0;
  double silent_until_ = 0;
  std::vector<Sentence> waiting_;  ///< oldest first
};

}  // namespace netsplit
