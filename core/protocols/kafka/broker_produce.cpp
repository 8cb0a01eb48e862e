// Appending as the leader, and waiting for the followers.
#include "core/protocols/kafka/broker.h"

namespace netsplit::kafka {

/// `end`: what has to be committed before it is answered.
ProduceResponse::Part Broker::append_as_leader(PartitionId id, const Value& value, bool to_all, Offset& end,
                                               Turn& turn) {
  if (!leads(id)) return {id, Error::not_leader_or_follower};
  const Replica& replica = replicas[id];
  const Log& log = disk.logs[id];
  const Batch& batch = *value.as<Batch>();
  if (to_all && replica.state.isr.size() < image().min_isr(replica.state)) return {id, Error::not_enough_replicas};
  std::optional<Offset> base = log.producers.duplicate_of(batch);
  if (base) {
    counts.duplicates += batch.count;
  } else {
    if (const Error error = log.producers.check(batch); error != Error::none) return {id, error};
    base = log.end;
    if (batch.kind == Batch::Kind::records) counts.appended += batch.count;
    append(id, {*base, replica.state.leader_epoch, batch.count, value}, turn);
  }
  end = *base + batch.count;
  return {id, Error::none, *base};
}

/// `verdicts`: none, or for each part why its transaction may not write there.
void Broker::on_produce(const Caller& caller, const Produce& m, const std::vector<Error>& verdicts, Turn& turn) {
  const bool to_all = m.acks == Acks::all;
  DelayedProduce delayed{.caller = caller,
                         .ends = std::vector<Offset>(m.parts.size(), kNone),
                         .to_all = to_all && config.mutation != Mutation::ack_before_replication,
                         .deadline = turn.now + m.timeout};
  delayed.response.throttle = throttle(caller.node, false, m.wire_bytes(), turn);
  for (std::size_t i = 0; i < m.parts.size(); ++i) {
    const Produce::Part& part = m.parts[i];
    delayed.response.parts.push_back(!verdicts.empty() && verdicts[i] != Error::none
                                         ? ProduceResponse::Part{part.partition, verdicts[i]}
                                         : append_as_leader(part.partition, part.batch, to_all, delayed.ends[i], turn));
  }
  if (!complete(delayed, turn)) produces.push_back(std::move(delayed));
}

void Broker::on_markers(const Caller& caller, const WriteTxnMarkers& m, Turn& turn) {
  const Value marker = Value::of(Batch{.kind = m.commit ? Batch::Kind::commit : Batch::Kind::abort,
                                       .producer_epoch = m.by.epoch,
                                       .producer = m.by.producer,
                                       .coordinator_epoch = m.coordinator_epoch,
                                       .count = 1,
                                       .timestamp = turn.out.now()});
  DelayedProduce delayed{.caller = caller, .deadline = turn.now + config.replica_socket_timeout};
  for (const PartitionId id : m.partitions) {
    Offset& end = delayed.ends.emplace_back(kNone);
    const ProducerState* known = leads(id) ? disk.logs[id].producers.find(m.by.producer) : nullptr;
    // The next transaction writes in the epoch of this one's markers, so a late copy of a marker must not end it.
    if (m.new_epoch && known && known->epoch >= m.by.epoch) {
      end = known->marker + 1;
      delayed.response.parts.push_back({id, Error::none, known->marker});
      continue;
    }
    delayed.response.parts.push_back(append_as_leader(id, marker, true, end, turn));
    if (const auto at = groups.find(id); end != kNone && at != groups.end()) at->second.on_marker(*marker.as<Batch>());
  }
  if (!complete(delayed, turn)) produces.push_back(std::move(delayed));
}

/// True once it is answered.
bool Broker::complete(DelayedProduce& delayed, Turn& turn) {
  bool waits = false;
  for (std::size_t i = 0; i < delayed.ends.size(); ++i) {
    if (delayed.ends[i] == kNone) continue;
    ProduceResponse::Part& part = delayed.response.parts[i];
    const Replica& replica = replicas[part.partition];
    const Log& log = disk.logs[part.partition];
    if (!replica.leads) {
      part.error = Error::not_leader_or_follower;
    } else if (delayed.ends[i] <= (delayed.to_all ? log.high_watermark : replica.written(log))) {
      if (delayed.to_all &&
          std::max(replica.state.isr.size(), replica.proposed.size()) < image().min_isr(replica.state))
        part.error = Error::not_enough_replicas_after_append;
    } else if (turn.passed(delayed.deadline)) {
      part.error = Error::request_timed_out;
    } else {
      waits = true;
      continue;
    }
    delayed.ends[i] = kNone;
  }
  if (!waits) listener.answer(delayed.caller, addressed(delayed.caller, std::move(delayed.response)), turn);
  return !waits;
}

bool Broker::complete(const DelayedReply& delayed, Turn& turn) {
  if (!leads(delayed.home))
    listener.answer(delayed.caller, refusal(delayed.caller, Error::not_coordinator), turn);
  else if (disk.logs[delayed.home].high_watermark >= delayed.end)
    listener.answer(delayed.caller, delayed.response, turn);
  else if (turn.passed(delayed.deadline))
    listener.answer(delayed.caller, refusal(delayed.caller, Error::coordinator_not_available), turn);
  else
    return false;
  return true;
}

}  // namespace netsplit::kafka
