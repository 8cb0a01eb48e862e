#include "core/protocols/kafka/storage/producer_state.h"

namespace netsplit::kafka {
namespace {

std::int32_t sequence_after(const ProducerState::Written& w) {
  return static_cast<std::int32_t>((static_cast<std::uint32_t>(w.sequence) + w.count) & 0x7fffffff);
}

const Aborted* first_ending_from(const AppendLog<Aborted>& aborted, Offset offset) {
  return std::partition_point(aborted.begin(), aborted.end(), [&](const Aborted& a) { return a.last < offset; });
}

}  // namespace

const ProducerState* ProducerStates::find(ProducerId producer) const {
  const auto at = producers.find(producer);
  return at == producers.end() ? nullptr : &at->second;
}

std::optional<Offset> ProducerStates::duplicate_of(const Batch& batch) const {
  const ProducerState* state = find(batch.producer);
  if (!state || state->epoch != batch.producer_epoch) return std::nullopt;
  for (const ProducerState::Written& w : state->latest)
    if (w.sequence == batch.sequence && w.count == batch.count) return w.base;
  return std::nullopt;
}

Error ProducerStates::check(const Batch& batch) const {
  const ProducerState* state = find(batch.producer);
  if (!state) return Error::none;  // Its records may have expired, so any sequence number will do.
  if (batch.producer_epoch < state->epoch) return Error::invalid_producer_epoch;
  if (batch.is_marker())
    return batch.coordinator_epoch < state->coordinator_epoch ? Error::transaction_coordinator_fenced : Error::none;
  if (batch.kind != Batch::Kind::records) return Error::none;
  const bool first = batch.producer_epoch > state->epoch || state->latest.empty();
  return batch.sequence == (first ? 0 : sequence_after(state->latest.back())) ? Error::none
                                                                              : Error::out_of_order_sequence_number;
}

void ProducerStates::apply(const Stored& stored) {
  const Batch& batch = stored.batch();
  if (batch.producer == kNone) return;
  ProducerState& state = producers[batch.producer];
  if (state.epoch != batch.producer_epoch) state.latest.clear();
  state.epoch = batch.producer_epoch;
  if (batch.kind == Batch::Kind::records) {
    if (state.latest.size() == kBatchesRemembered) state.latest.erase(state.latest.begin());
    state.latest.push_back({batch.sequence, batch.count, stored.base});
  }
  if (batch.transaction != 0 && state.open == kNone) {
    state.open = stored.base;
    unstable.push_back({batch.producer, stored.base, kNone});
  }
  if (!batch.is_marker()) return;
  state.coordinator_epoch = batch.coordinator_epoch;
  state.marker = stored.base;
  if (state.open == kNone) return;
  Offset stable = stored.end();
  for (Unstable& u : unstable) {
    if (u.first == state.open) u.marker = stored.base;
    if (u.marker == kNone) stable = std::min(stable, u.first);
  }
  if (batch.kind == Batch::Kind::abort) aborted.push_back({batch.producer, state.open, stored.base, stable});
  state.open = kNone;
}

void ProducerStates::stabilise(Offset high_watermark) {
  std::erase_if(unstable, [&](const Unstable& u) { return u.marker != kNone && u.marker < high_watermark; });
}

std::vector<Aborted> ProducerStates::aborted_within(Offset from, Offset to) const {
  std::vector<Aborted> found;
  for (const Aborted* a = first_ending_from(aborted, from); a != aborted.end(); ++a) {
    if (a->first < to) found.push_back(*a);
    if (a->stable >= to) break;
  }
  return found;
}

bool ProducerStates::is_aborted(const Stored& stored) const {
  if (stored.batch().transaction == 0) return false;
  const std::vector<Aborted> near = aborted_within(stored.base, stored.end());
  return std::any_of(near.begin(), near.end(), [&](const Aborted& a) { return a.covers(stored); });
}

void ProducerStates::forget_before(Offset start) {
  aborted.drop_front(static_cast<std::size_t>(first_ending_from(aborted, start) - aborted.begin()));
}

}  // namespace netsplit::kafka
