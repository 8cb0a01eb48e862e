#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/run/run_index.h"
#include "web/model/run/selection.h"

namespace netsplit {

/// Follows a message until it is delivered or dropped, then the first message that its receiver sent because of it, and
/// so on. It uses the causes that the engine records. As in a trace, messages that a timer causes are not followed.
class Follow {
 public:
  struct Hop {
    RecordId sent = kNoRecord;
    RecordId ended = kNoRecord;  ///< the record of its delivery or its drop, once there is one
    bool dropped = false;
  };

  void begin(RecordId sent);
  void end() { *this = Follow(); }
  bool on() const { return first_ != kNoRecord; }
  /// Reads the records since the last call, or drops hops when the reader has gone back, and keeps the message
  /// selected. Following ends when something else is selected, or when the run has no such message. Call once a frame.
  void step(const Timeline& timeline, RunIndex::Edition edition, Selection& selection);

  /// The hops up to the moment shown; none before the first message is sent.
  std::span<const Hop> hops() const { return hops_; }
  /// The message that is followed at this moment.
  RecordId message() const { return hops_.empty() ? first_ : hops_.back().sent; }
  /// Whether the last message completed an operation, so that its answer has arrived.
  bool answered() const { return answered_; }

 private:
  void rewind(RecordId end);
  bool take(RecordId id, const Record& r);
  bool came_of_it(RecordId cause) const;

  RecordId first_ = kNoRecord;
  RecordId selected_ = kNoRecord;
  std::vector<Hop> hops_;
  std::vector<RecordId> handled_;  ///< the records that the last delivery has caused at its node so far, in order
  bool answered_ = false;
  RecordId seen_ = 0;
  RunIndex::Edition edition_;
};

/// The story so far, a sentence a hop: "s1 sent append entries to s3; delivered after 12 ms". At most the last `most`.
std::vector<std::string> story_of(const Timeline& timeline, const Follow& follow, std::size_t most);

}  // namespace netsplit
