// Retention and compaction. Each replica does both by itself, so for a while replicas differ in what they still have.
#include <map>

#include "core/protocols/kafka/storage/log.h"

namespace netsplit::kafka {

Offset Log::enforce_retention(const TopicConfig& config, Time now) {
  if (config.cleanup == Cleanup::compact) return 0;
  std::int64_t bytes = 0;
  for (const Segment& segment : segments) bytes += segment.bytes;
  std::size_t doomed = 0;
  for (; doomed < segments.size() && end_of_segment(doomed) <= high_watermark; ++doomed) {
    bytes -= segments[doomed].bytes;
    const bool old = config.retention_ms >= 0 && (now - segments[doomed].newest) / 1ms > config.retention_ms;
    if (!old && (config.retention_bytes < 0 || bytes < config.retention_bytes)) break;
  }
  if (doomed == 0) return 0;
  const Offset before = std::exchange(start, end_of_segment(doomed - 1));
  const std::size_t gone = batches.index_at(start);
  ProducerStates& snapshot = before_start.write();
  for (std::size_t i = 0; i < gone; ++i) {
    snapshot.apply(batches[i]);
    snapshot.stabilise(start);
  }
  snapshot.forget_before(start);
  producers.forget_before(start);
  batches.drop_front(gone);
  segments.erase(segments.begin(), segments.begin() + static_cast<std::ptrdiff_t>(doomed));
  return start - before;
}

namespace {

using LatestOfKey = std::map<std::uint32_t, Offset>;

/// The batch without the records that a later one of their key has replaced.
Batch thinned(const Stored& stored, const LatestOfKey& latest, bool drop_tombstones, Offset& removed) {
  Batch batch = stored.batch();
  std::uint32_t had = 0;
  std::vector<Records> kept;
  for (const Records& run : batch.records) {
    had += run.count;
    const auto at = latest.find(run.key);
    if (at == latest.end() || at->second != stored.base + run.delta + run.count - 1) continue;
    if (!drop_tombstones || run.kind != Records::Kind::tombstone) kept.push_back(run.part(run.count - 1, 1));
  }
  const auto left = static_cast<std::uint32_t>(kept.size());
  if (had > 0) batch.bytes = Batch::kHeaderBytes + (batch.bytes - Batch::kHeaderBytes) / had * left;
  removed += had - left;
  batch.records = std::move(kept);
  return batch;
}

}  // namespace

Offset Log::compact(const TopicConfig& config, Time now) {
  if (config.cleanup == Cleanup::remove) return 0;
  std::size_t cleanable = 0;
  std::int64_t all = 0;
  std::int64_t dirty = 0;
  for (; cleanable + 1 < segments.size() && end_of_segment(cleanable) <= last_stable(); ++cleanable) {
    all += segments[cleanable].bytes;
    if (segments[cleanable].cleaned == kForever) dirty += segments[cleanable].bytes;
  }
  if (dirty * 1000 <= all * static_cast<std::int64_t>(config.min_cleanable_dirty_ratio.ppb / 1'000'000)) return 0;
  const std::size_t count = batches.index_at(segments[cleanable].base);
  LatestOfKey latest;
  for (std::size_t i = 0; i < count; ++i)
    if (!producers.is_aborted(batches[i]))
      for (const Records& run : batches[i].batch().records)
        if (run.key != kNoKey) latest[run.key] = batches[i].base + run.delta + run.count - 1;

  Offset removed = 0;
  Batches kept;
  std::size_t next = 0;
  for (std::size_t s = 0; s < cleanable; ++s) {
    Segment& segment = segments[s];
    // A tombstone stays for delete.retention.ms after its first cleaning, for readers that are on their way (KIP-534).
    const bool ripe = segment.cleaned != kForever && (now - segment.cleaned) / 1ms >= config.delete_retention_ms;
    segment.bytes = 0;
    segment.cleaned = std::min(segment.cleaned, now);
    for (; next < count && batches[next].base < end_of_segment(s); ++next) {
      const Stored& stored = batches[next];
      Batch batch = thinned(stored, latest, ripe, removed);
      // An empty batch stays where a reader needs it to get on, or a replica to know a producer's sequence.
      if (batch.kind == Batch::Kind::records && batch.records.empty() && next + 1 < count &&
          !producers.duplicate_of(batch))
        continue;
      segment.bytes += batch.bytes;
      kept.push_back(batch == stored.batch()
                         ? stored
                         : Stored{stored.base, stored.leader_epoch, stored.count, Value::of(std::move(batch))});
    }
  }
  for (; next < batches.size(); ++next) kept.push_back(batches[next]);
  batches = std::move(kept);
  segments.erase(
      std::remove_if(segments.begin() + 1, segments.end() - 1, [](const Segment& s) { return s.bytes == 0; }),
      segments.end() - 1);
  return removed;
}

}  // namespace netsplit::kafka
