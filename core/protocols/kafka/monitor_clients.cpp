// What producers are told and consumers are given, held against the logs.
#include "core/protocols/kafka/monitor.h"

namespace netsplit::kafka {

void RecordMonitor::on_producer(NodeId node, const Happening& h) {
  const Records transaction = as_record(h.transaction);
  if (h.kind == Happening::Kind::committed) committed.add(transaction);
  if (h.kind == Happening::Kind::aborted) {
    abandoned.add(transaction);
    if (glimpsed.stretch(transaction).second)
      report(kNoAbortedRead, called(node) + " aborts a transaction, and a consumer has read from it already");
  }
  const Batch* batch = h.value.as<Batch>();
  if (!batch) return;
  if (h.kind == Happening::Kind::dropped && is_news(kNoRecordLost)) doubtful.push_back({h.partition, h.value, heard});
  for (const Records& run : batch->records) {
    topic_of(h.partition).acknowledged.add(run);
    if (!is_news(kNoRecordLost) || h.offset == kNone) continue;
    const Offset offset = h.offset + run.delta;
    const Partition& p = partitions[h.partition];
    if (const auto lost = missing(h.partition, run, offset))
      report(kNoRecordLost, name_of(*lost, h.partition, offset) + " is acknowledged to " + called(node) +
                                ", but the leader " + called(p.leader) + " doesn't have it");
    else if (batch->transaction != 0 && offset < p.judged && offset >= p.start &&
             topic_of(h.partition).present.first(run, false))
      report(kNoRecordLost, name_of(run, h.partition, offset) + " is aborted, though " + called(node) +
                                " is told that its transaction has committed");
  }
}

/// It is lost once no request of its time is in the network or waits at a paused broker, and brokers have had time for the last.
void RecordMonitor::look_for_dropped(Time now) {
  std::erase_if(doubtful, [&](Doubtful& d) {
    const bool may_come = !paused.empty() || (!produces_in_flight.empty() && *produces_in_flight.begin() < d.given_up);
    d.quiet_since = may_come ? kForever : std::min(d.quiet_since, now);
    if (now - d.quiet_since < ms(100)) return false;
    for (const Records& run : d.batch.as<Batch>()->records)
      if (const auto lost = is_news(kNoRecordLost) ? missing(d.partition, run, kNone) : std::nullopt)
        report(kNoRecordLost,
               name_of(*lost, d.partition, kNone) + " counted as sent with acks=0, but no leader has taken it");
    return true;
  });
}

void RecordMonitor::on_consumer(NodeId node, Reader& reader, const Happening& h) {
  if (h.kind == Happening::Kind::let_go) return let_go(node, reader);
  if (h.kind == Happening::Kind::taken) return on_taken(node, reader, h);
  if (h.kind == Happening::Kind::settled) return reader.processed[image().partitions[h.partition].topic].add(h.records);
  if (h.kind == Happening::Kind::given_up)
    return report(kNoRecordSkipped,
                  called(node) + " skips " + name_of(h.records, h.partition, h.offset) + ", which it cannot process");
  if (h.kind == Happening::Kind::processed) {
    Ranges& processed = reader.processed[image().partitions[h.partition].topic];
    if (const auto again =
            h.transaction == 0 && is_news(kProcessedOnce) ? processed.first(h.records, true) : std::nullopt)
      report(kProcessedOnce, called(node) + " processes " +
                                 name_of(*again, h.partition, h.offset + (again->number - h.records.number)) +
                                 ", which " + reader.name + " has processed before");
    processed.add(h.records);
  } else if (h.epoch == partitions[h.partition].epoch) {
    Reader::Progress& progress = reader.progress.try_emplace(h.partition, Reader::Progress{h.offset}).first->second;
    if (h.offset > progress.resumed) progress = {progress.checked, h.offset, node, h.reset};
  }
  look_for_skipped(reader, h.partition);
}

void RecordMonitor::on_taken(NodeId node, Reader& reader, const Happening& h) {
  topic_of(h.partition).read.add(h.records);
  const auto held = std::find_if(reader.held.begin(), reader.held.end(), [&](const Reader::Held& each) {
    return each.member == node && each.partition == h.partition;
  });
  const Offset to = h.offset + h.records.count;
  if (held == reader.held.end())
    reader.held.push_back({node, h.partition, h.offset, to});
  else
    *held = {node, h.partition, std::min(held->from, h.offset), to};
  const auto what = [&](const Records& record) {
    return called(node) + " is given " + name_of(record, h.partition, h.offset);
  };
  if (const Records transaction = as_record(h.transaction); h.transaction != 0) {
    glimpsed.add(transaction);
    if (abandoned.stretch(transaction).second || cut_off.stretch(transaction).second)
      return is_news(kNoAbortedRead) ? report(kNoAbortedRead, what(h.records) + ", whose transaction is aborted")
                                     : void();
  }
  if (const auto gone = is_news(kReadRecordsStay) ? missing(h.partition, h.records, h.offset) : std::nullopt)
    report(kReadRecordsStay,
           what(*gone) + ", which the leader " + called(partitions[h.partition].leader) + " doesn't have");
}

void RecordMonitor::let_go(NodeId node, Reader& reader) {
  if (std::erase_if(reader.held, [&](const Reader::Held& held) { return held.member == node; }) == 0) return;
  for (const auto& [id, progress] : reader.progress) look_for_skipped(reader, id);
}

/// Before where the reader has gone on from.
std::optional<RecordMonitor::Placed> RecordMonitor::first_unprocessed(Reader& reader, PartitionId id) {
  const Partition& p = partitions[id];
  Reader::Progress& progress = reader.progress.at(id);
  const Ranges& processed = reader.processed[image().partitions[id].topic];
  const Offset until = std::min(progress.resumed, p.judged);
  if (p.expired.offset >= progress.checked && p.expired.offset < until && processed.first(p.expired.records, false))
    return p.expired;
  for (std::size_t i = p.batches.index_at(progress.checked); i < p.batches.size() && p.batches[i].base < until; ++i) {
    const Stored& stored = p.batches[i];
    if (!counts(stored)) continue;
    for (const Records& run : stored.batch().records) {
      const Offset from = std::max(progress.checked, stored.base + run.delta);
      const Offset to = std::min(until, stored.base + run.delta + run.count);
      if (from >= to) continue;
      const Records part =
          run.part(static_cast<std::uint32_t>(from - stored.base - run.delta), static_cast<std::uint32_t>(to - from));
      if (const auto record = processed.first(part, false))
        return Placed{progress.checked = stored.base + record->delta, *record};
    }
  }
  progress.checked = std::max(progress.checked, until);
  return std::nullopt;
}

/// Of a compacted topic nobody can say which records a reader should have been given.
void RecordMonitor::look_for_skipped(Reader& reader, PartitionId id) {
  const auto at = reader.progress.find(id);
  if (at == reader.progress.end() || at->second.checked >= at->second.resumed || !is_news(kNoRecordSkipped) ||
      image().topic_of(id).config.cleanup != Cleanup::remove)
    return;
  const std::optional<Placed> skipped = first_unprocessed(reader, id);
  if (!skipped || std::any_of(reader.held.begin(), reader.held.end(), [&](const Reader::Held& held) {
        return held.partition == id && held.from <= skipped->offset && skipped->offset < held.to;
      }))
    return;
  const Reader::Progress& progress = at->second;
  report(kNoRecordSkipped, reader.name + " has not processed " + name_of(skipped->records, id, skipped->offset) +
                               (skipped->offset < partitions[id].start ? ", which has expired, and " : ", and ") +
                               called(progress.by) + " goes on from offset " + std::to_string(progress.resumed) +
                               (progress.reset ? ", where auto.offset.reset has put it" : ", which was committed"));
}

}  // namespace netsplit::kafka
