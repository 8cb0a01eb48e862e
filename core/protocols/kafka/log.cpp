#include "core/protocols/kafka/log.h"

#include <cassert>

namespace netsplit::kafka {

std::size_t index_in(const AppendLog<Stored>& batches, Offset offset) {
  if (batches.empty() || batches.back().end() <= offset) return batches.size();
  if (batches.back().base <= offset) return batches.size() - 1;  // Most readers are at the end.
  const Stored* at =
      std::partition_point(batches.begin(), batches.end(), [&](const Stored& s) { return s.end() <= offset; });
  return static_cast<std::size_t>(at - batches.begin());
}

Offset first_difference(const AppendLog<Stored>& ours, const AppendLog<Stored>& theirs, Offset their_end) {
  const Stored* other = theirs.begin();
  for (const Stored& own : ours) {
    while (other != theirs.end() && other->end() <= own.base) ++other;
    if (own.end() > their_end) return own.base;
    if (other == theirs.end() || other->base >= own.end()) continue;
    // The leader of an epoch writes one batch at an offset.
    if (other->base != own.base || other->leader_epoch != own.leader_epoch) return std::min(own.base, other->base);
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
    const std::size_t kept = index_in(batches, offset);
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

AppendLog<Stored> Log::read(Offset from, Offset to, std::int64_t most_bytes, std::int64_t& bytes) const {
  const std::size_t first = index_in(batches, from);
  std::size_t last = first;
  std::int64_t sum = 0;
  for (; last < batches.size() && batches[last].end() <= to; ++last) {
    if (last > first && sum + batches[last].value.bytes() > most_bytes) break;
    sum += batches[last].value.bytes();
  }
  bytes += sum;
  return last == first ? AppendLog<Stored>{} : batches.slice(first, last - first);
}

}  // namespace netsplit::kafka
