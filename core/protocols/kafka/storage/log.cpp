#include "core/protocols/kafka/storage/log.h"

#include <cassert>

namespace netsplit::kafka {

Offset first_difference(const Batches& ours, const Batches& theirs, Offset their_end) {
  std::size_t next = ours.surely_alike(theirs);
  for (std::size_t i = next; i < ours.size(); ++i) {
    const Stored own = ours[i];
    while (next < theirs.size() && theirs[next].end() <= own.base) ++next;
    if (own.end() > their_end) return own.base;
    if (next == theirs.size()) continue;
    const Stored other = theirs[next];
    if (other.base >= own.end()) continue;
    // The leader of an epoch writes one batch at an offset.
    if (other.base != own.base || other.leader_epoch != own.leader_epoch) return std::min(own.base, other.base);
  }
  return kNone;
}

void Log::append(Stored stored, const TopicConfig& config) {
  assert(stored.base >= end);
  const Batch& batch = stored.batch();
  if (segments.empty() || segments.back().bytes + batch.bytes > config.segment_bytes ||
      (batch.timestamp - segments.back().oldest) / 1ms > config.segment_ms)
    segments.push_back({end, 0, batch.timestamp, batch.timestamp});
  segments.back().bytes += batch.bytes;
  segments.back().newest = std::max(segments.back().newest, batch.timestamp);
  begin_epoch(stored.leader_epoch, stored.base);
  producers.apply(stored);
  end = stored.end();
  batches.push_back(std::move(stored));
}

void Log::begin_epoch(Epoch epoch, Offset from) {
  if (last_epoch() == epoch) return;
  while (!epochs.empty() && (epochs.back().epoch >= epoch || epochs.back().start >= from)) epochs.pop_back();
  epochs.push_back({epoch, from});
}

EpochEnd Log::end_of(Epoch epoch) const {
  if (epoch == last_epoch()) return {epoch, end};
  const auto later = std::find_if(epochs.begin(), epochs.end(), [&](const EpochStart& e) { return e.epoch > epoch; });
  if (later == epochs.end()) return {};
  return {later == epochs.begin() ? epoch : later[-1].epoch, later->start};
}

void Log::truncate(Offset offset) {
  if (offset < start) return restart_at(offset);
  if (offset < end) {
    const std::size_t kept = batches.index_at(offset);
    end = kept < batches.size() ? std::min(offset, batches[kept].base) : offset;
    batches.truncate(kept);
    while (!segments.empty() && segments.back().base >= end) segments.pop_back();
    producers = *before_start;
    if (!segments.empty()) segments.back().bytes = 0;
    high_watermark = std::min(high_watermark, end);
    for (const Stored& stored : batches) {
      producers.apply(stored);
      producers.stabilise(high_watermark);
      if (stored.base >= segments.back().base) segments.back().bytes += stored.value.bytes();
    }
  }
  while (!epochs.empty() && epochs.back().start >= end) epochs.pop_back();
}

void Log::restart_at(Offset offset) { *this = {.start = offset, .end = offset, .high_watermark = offset}; }

void Log::set_high_watermark(Offset offset) {
  high_watermark = std::clamp(offset, start, end);
  producers.stabilise(high_watermark);
}

Offset Log::last_stable() const {
  return producers.unstable.empty() ? high_watermark
                                    : std::clamp(producers.unstable.front().first, start, high_watermark);
}

}  // namespace netsplit::kafka
