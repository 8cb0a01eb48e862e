#include "core/protocols/kafka/groups/share_partition.h"

namespace netsplit::kafka {
namespace {

constexpr Label kLocksRanOut{"locks ran out"};
constexpr Label kArchivedRecord{"archived a record"};

}  // namespace

std::optional<Records> record_at(const Log& log, Offset offset) {
  const std::size_t i = log.batches.index_at(offset);
  if (i == log.batches.size() || log.batches[i].base > offset) return std::nullopt;
  const auto delta = static_cast<std::uint32_t>(offset - log.batches[i].base);
  const std::vector<Records>& runs = log.batches[i].batch().records;
  const auto run =
      std::partition_point(runs.begin(), runs.end(), [&](const Records& r) { return r.delta + r.count <= delta; });
  if (run == runs.end() || run->delta > delta) return std::nullopt;
  return run->part(delta - run->delta, 1);
}

void SharePartition::load(const ShareState& state) {
  stage = state.start == kNone ? Stage::read : Stage::active;
  start = state.start;
  for (const ShareState::Run& run : state.runs) slots.insert(slots.end(), run.count, {run.state, run.deliveries});
  has_available = true;
}

ShareState SharePartition::state(const std::string& group, PartitionId id) const {
  ShareState kept{{}, group, id, leader_epoch, version, start};
  for (Slot slot : slots) {
    if (slot.state == RecordState::acquired) slot = {.deliveries = static_cast<std::uint8_t>(slot.deliveries - 1)};
    if (kept.runs.empty() || kept.runs.back().state != slot.state || kept.runs.back().deliveries != slot.deliveries)
      kept.runs.push_back({0, slot.state, slot.deliveries});
    ++kept.runs.back().count;
  }
  return kept;
}

void SharePartition::acquire(PartitionId id, const ShareFetch& m, const Log& log, const BrokerConfig& config,
                             ShareFetchResponse& into, Turn& turn) {
  const bool ignores_locks = config.mutation == Mutation::lend_locked_records;
  Offset batch_end = 0;
  Offset at = has_available || ignores_locks ? start : end();
  for (; at < log.high_watermark; ++at) {
    // The limit is on the stretch from the oldest record that is not done: one that is stuck holds up the partition.
    const bool full = at == end() && std::ssize(slots) >= config.share_record_locks;
    if (at >= batch_end && (full || std::ssize(into.records) >= m.max_records)) break;
    if (at == end()) slots.emplace_back();
    Slot& slot = slots[static_cast<std::size_t>(at - start)];
    if (slot.is_done() || (slot.state == RecordState::acquired && (!ignores_locks || slot.holder == m.member.id)))
      continue;
    const std::optional<Records> record = record_at(log, at);
    if (!record) {
      slot.state = RecordState::archived;
      continue;
    }
    const Stored& stored = log.batches[log.batches.index_at(at)];
    batch_end = stored.end();
    slot = {RecordState::acquired, static_cast<std::uint8_t>(slot.deliveries + 1), m.member.id,
            turn.after(config.share_lock_duration)};
    next_expiry = std::min(next_expiry, slot.locked_until);
    into.records.push_back({id, at, *record, slot.deliveries, stored.batch().transaction});
    into.bytes += stored.batch().bytes / stored.count;
  }
  if (at >= end()) has_available = false;
}

void SharePartition::settle(Slot& slot, Acknowledgement how, const BrokerConfig& config, Turn& turn) {
  ++version;
  if (how == Acknowledgement::accept) {
    slot.state = RecordState::acknowledged;
  } else if (how == Acknowledgement::release && slot.deliveries < config.share_delivery_limit) {
    slot.state = RecordState::available;
    has_available = true;
  } else {
    slot.state = RecordState::archived;
    ++archived;
    turn.out.note(kArchivedRecord, static_cast<std::uint64_t>(start + (&slot - slots.data())));
  }
}

bool SharePartition::acknowledge(const ShareAcknowledge& m, const BrokerConfig& config, Turn& turn) {
  const auto slot_at = [&](Offset offset) -> Slot& { return slots[static_cast<std::size_t>(offset - start)]; };
  for (const auto& [offset, how] : m.records)
    if (offset < start || offset >= end() || slot_at(offset).state != RecordState::acquired ||
        slot_at(offset).holder != m.member.id)
      return false;
  for (const auto& [offset, how] : m.records) settle(slot_at(offset), how, config, turn);
  return true;
}

void SharePartition::advance(const Log& log, const BrokerConfig& config, Turn& turn) {
  if (turn.passed(next_expiry)) {
    const std::uint64_t before = version;
    next_expiry = kForever;
    for (Slot& slot : slots) {
      if (slot.state != RecordState::acquired) continue;
      if (turn.passed(slot.locked_until))
        settle(slot, Acknowledgement::release, config, turn);
      else
        next_expiry = std::min(next_expiry, slot.locked_until);
    }
    if (version > before) turn.out.note(kLocksRanOut, version - before);
  }
  Offset to = std::max(start, log.start);
  for (Offset at = to; at < end(); ++at) {
    if (slots[static_cast<std::size_t>(at - start)].is_done())
      to = at + 1;
    else if (config.mutation != Mutation::pass_open_records)
      break;
  }
  if (to == start) return;
  slots.erase(slots.begin(), slots.begin() + static_cast<std::ptrdiff_t>(std::min(to, end()) - start));
  start = to;
  ++version;
}

}  // namespace netsplit::kafka
