// Both ends of a fetch. A follower's fetch says how far it has got, and so the leader learns what is committed one fetch after it
// has sent the records, and the follower one response later still.
#include "core/protocols/kafka/broker.h"

namespace netsplit::kafka {
namespace {

constexpr Label kTruncated{"truncated its log"};
constexpr std::int64_t kMostFetchBytes = 52'428'800;  // fetch.max.bytes

}  // namespace

/// All of a response's part but its records.
FetchResponse::Part Broker::locate(const Fetch::Part& asked) const {
  FetchResponse::Part part{asked.partition, Error::not_leader_or_follower};
  if (asked.partition < replicas.size()) part.error = replicas[asked.partition].refuses(asked.leader_epoch);
  if (part.error != Error::none) return part;
  const Log& log = disk.logs[asked.partition];
  part.log_start = log.start;
  part.log_end = log.end;
  part.high_watermark = log.high_watermark;
  part.last_stable = log.last_stable();
  const EpochEnd known = asked.last_epoch == kNone ? EpochEnd{} : log.end_of(asked.last_epoch);
  if (asked.offset >= log.start && known.epoch != kNone && (known.epoch < asked.last_epoch || known.end < asked.offset))
    part.diverging = known;
  else if (asked.offset < log.start || asked.offset > log.end || (asked.last_epoch != kNone && known.epoch == kNone))
    part.error = Error::offset_out_of_range;
  return part;
}

Offset Broker::readable(PartitionId id, const Fetch& m) const {
  const Log& log = disk.logs[id];
  if (m.by_follower() || (!m.committed_only && config.mutation == Mutation::read_beyond_high_watermark))
    return replicas[id].written(log);
  return m.committed_only && config.mutation != Mutation::read_beyond_last_stable ? log.last_stable()
                                                                                  : log.high_watermark;
}

void Broker::on_fetch(const Caller& caller, const Value& request, Turn& turn) {
  const Fetch& m = *request.as<Fetch>();
  for (const Fetch::Part& asked : m.parts) {
    if (const FetchResponse::Part part = locate(asked); part.error != Error::none || part.diverging) continue;
    Replica& replica = replicas[asked.partition];
    Log& log = disk.logs[asked.partition];
    if (!m.by_follower()) {
      replica.readers[m.group] = asked.offset;
      continue;
    }
    if (replica.on_fetch(caller.node, m.broker_epoch, asked.offset, log, image(), turn.now)) link.has_proposals = true;
    if (log.high_watermark < log.end &&
        replica.advance_high_watermark(log, image(), turn.now, config.replica_lag_time_max))
      touch(asked.partition);
  }
  DelayedFetch delayed{caller, request, turn.now + m.wait};
  if (complete(delayed, false, turn)) return;
  turn.wake_at(delayed.deadline);
  fetches.push_back(std::move(delayed));
}

/// True once it is answered. A new high watermark alone is no reason to.
bool Broker::complete(const DelayedFetch& delayed, bool overdue, Turn& turn) {
  const Fetch& m = *delayed.request.as<Fetch>();
  FetchResponse response;
  std::int64_t bytes = 0;
  bool urgent = overdue;
  for (const Fetch::Part& asked : m.parts) {
    FetchResponse::Part part = locate(asked);
    const bool wrong = part.error != Error::none || part.diverging;
    urgent = urgent || wrong;
    if (!wrong && asked.offset < part.log_end && bytes < kMostFetchBytes) {
      const Log& log = disk.logs[asked.partition];
      part.batches = log.batches.read(asked.offset, readable(asked.partition, m), m.partition_bytes, bytes);
      if (m.committed_only && !part.batches.empty())
        part.aborted = log.producers.aborted_within(asked.offset, part.batches.back().end());
    }
    if (wrong || !part.batches.empty() || part.high_watermark != asked.high_watermark)
      response.parts.push_back(std::move(part));
  }
  if (!urgent && bytes < std::max<std::int64_t>(1, m.min_bytes)) return false;
  response.bytes = static_cast<std::uint32_t>(bytes);
  if (!m.by_follower()) response.throttle = throttle(delayed.caller.node, true, bytes, turn);
  listener.answer(delayed.caller, addressed(delayed.caller, std::move(response)), turn);
  return true;
}

void Broker::on_list_offsets(const Caller& caller, const ListOffsets& m, Turn& turn) {
  Offsets response;
  for (const PartitionId id : m.partitions) {
    if (!leads(id)) continue;
    const Log& log = disk.logs[id];
    if (!m.latest)
      response.positions.push_back({id, log.start});
    else if (log.high_watermark >=
             replicas[id].epoch_start)  // or it could be less than an earlier leader has said (KIP-207)
      response.positions.push_back({id, m.committed_only ? log.last_stable() : log.high_watermark, log.last_epoch()});
  }
  listener.answer(caller, addressed(caller, std::move(response)), turn);
}

void Broker::fetch_from(NodeId leader, Turn& turn) {
  if (leader == turn.out.self() || calls.in_flight(leader, Lane::fetch) > 0) return;
  Fetch request{
      .broker_epoch = link.epoch, .wait = config.replica_fetch_wait, .partition_bytes = config.replica_fetch_bytes};
  for (PartitionId id = 0; id < replicas.size(); ++id) {
    const Replica& replica = replicas[id];
    if (!replica.hosted || replica.state.leader != leader || !turn.passed(replica.fetch_after)) continue;
    if (!replica.unflushed.empty()) return;
    const Log& log = disk.logs[id];
    request.parts.push_back(
        {id, replica.state.leader_epoch, log.end, replica.compares ? log.last_epoch() : kNone, log.high_watermark});
  }
  if (!request.parts.empty())
    calls.send(leader, Lane::fetch, std::move(request), {config.replica_socket_timeout, config.replica_fetch_wait},
               turn);
}

void Broker::on_fetched(const Ended& ended, Turn& turn) {
  const auto* response = ended.response.as<FetchResponse>();
  for (const Fetch::Part& asked : ended.request.as<Fetch>()->parts) {
    Replica& replica = replicas[asked.partition];
    if (!replica.hosted || replica.state.leader_epoch != asked.leader_epoch ||
        disk.logs[asked.partition].end != asked.offset)
      continue;
    if (response)
      follow(asked, response->part(asked.partition), turn);
    else
      replica.fetch_after = turn.now + config.replica_fetch_backoff;
  }
  fetch_from(ended.server, turn);
}

void Broker::follow(const Fetch::Part& asked, const FetchResponse::Part* news, Turn& turn) {
  const PartitionId id = asked.partition;
  Replica& replica = replicas[id];
  Log& log = disk.logs[id];
  if (news && news->diverging) {
    // If that epoch is unknown here, the next fetch names an earlier one, and so on until both know the same (KIP-279).
    const bool once = config.mutation == Mutation::one_epoch_lookup;
    const EpochEnd own = log.end_of(news->diverging->epoch);
    replica.compares = !once;
    return truncate(id, std::min(news->diverging->end, once || own.epoch == kNone ? log.end : own.end), turn);
  }
  if (news && news->error != Error::none) {
    if (news->error == Error::offset_out_of_range && log.end < news->log_start)
      log.restart_at(news->log_start);
    else if (news->error == Error::offset_out_of_range && log.end > news->log_end)
      truncate(id, news->log_end, turn);
    else
      replica.fetch_after =
          turn.now + (news->error == Error::unknown_leader_epoch ? ms(20) : config.replica_fetch_backoff);
    return;
  }
  if (!std::exchange(replica.matched, true))
    turn.emit({.kind = RecordEvent::Kind::follower_matched, .partition = id, .epoch = asked.leader_epoch});
  if (config.mutation == Mutation::trust_same_leader) replica.compares = false;
  if (!news) return;
  for (const Stored& stored : news->batches) {
    if (stored.base < log.end) truncate(id, stored.base, turn);
    append(id, stored, turn);
  }
  log.set_high_watermark(news->high_watermark);
}

void Broker::truncate(PartitionId id, Offset offset, Turn& turn) {
  Log& log = disk.logs[id];
  const Offset before = log.end;
  log.truncate(offset);
  if (log.end == before) return;
  flushes.due = std::min(flushes.due, turn.now + config.writeback);
  if (image().topic_of(id).is_internal()) return;
  counts.truncated += before - log.end;
  turn.out.note(kTruncated, static_cast<std::uint64_t>(before - log.end));
}

}  // namespace netsplit::kafka
