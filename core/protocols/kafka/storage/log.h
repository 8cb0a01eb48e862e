#pragma once
#include <vector>

#include "core/base/shared.h"
#include "core/protocols/kafka/metadata.h"
#include "core/protocols/kafka/storage/batches.h"
#include "core/protocols/kafka/storage/producer_state.h"

// One replica of one partition, as it lies in the page cache (Kafka: UnifiedLog, LeaderEpochFileCache, LogCleaner).
namespace netsplit::kafka {

/// The first offset from which `ours` isn't in `theirs`, which ends at `their_end`; kNone if all is. What retention or compaction
/// has taken from either makes no difference.
Offset first_difference(const Batches& ours, const Batches& theirs, Offset their_end);

struct Log {
  struct EpochStart {
    Epoch epoch = 0;
    Offset start = 0;
    bool operator==(const EpochStart&) const = default;
  };
  struct Segment {
    Offset base = 0;
    std::int64_t bytes = 0;
    Time oldest{};  ///< timestamps
    Time newest{};
    Time cleaned = kForever;  ///< when it was first compacted
    bool operator==(const Segment&) const = default;
  };
  Batches batches;
  Offset start = 0;
  Offset end = 0;
  Offset high_watermark = 0;
  std::vector<EpochStart> epochs;
  std::vector<Segment> segments;  ///< the last is the active one
  ProducerStates producers;
  Shared<ProducerStates> before_start;  ///< what the deleted segments said of producers

  // log.cpp
  /// REQUIRES: it begins no earlier than the log ends.
  void append(Stored stored, const TopicConfig& config);
  void begin_epoch(Epoch epoch, Offset from);
  Epoch last_epoch() const { return epochs.empty() ? kNone : epochs.back().epoch; }
  /// The latest epoch up to this one that the log knows, and where it ends (KIP-279); no epoch for one from the future.
  EpochEnd end_of(Epoch epoch) const;
  /// Takes back all from this offset on, and the whole batch that it is in.
  void truncate(Offset offset);
  void restart_at(Offset offset);
  void set_high_watermark(Offset offset);
  Offset last_stable() const;

  // log_cleaner.cpp
  /// Deletes whole segments that are too old or too many. How many records went.
  Offset enforce_retention(const TopicConfig& config, Time now);
  /// Keeps the last record of each key in the closed segments, if enough of them is new. How many records went.
  Offset compact(const TopicConfig& config, Time now);

  bool operator==(const Log&) const = default;

 private:
  Offset end_of_segment(std::size_t i) const { return i + 1 < segments.size() ? segments[i + 1].base : end; }
};

}  // namespace netsplit::kafka
