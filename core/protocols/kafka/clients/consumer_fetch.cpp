// From the leaders into a buffer, and from there to the application.
#include "core/protocols/kafka/clients/consumer_client.h"

namespace netsplit::kafka {
namespace {

constexpr Label kNoOffset{"has no offset to go on from"};
constexpr Label kOutOfRange{"offset out of range"};
constexpr Label kNoticedTruncation{"noticed that the log was cut"};

}  // namespace

void ConsumerClient::reset(Reading& reading, Turn& turn) const {
  const bool may = settings.reset != ConsumerSettings::Reset::none;
  if (!may) turn.out.note(kNoOffset);
  reading = {.stage = may ? Reading::Stage::needs_reset : Reading::Stage::stuck, .committed = reading.committed};
}

void ConsumerClient::fetch(Turn& turn) {
  struct Wanted {
    std::vector<Fetch::Part> parts;
    Partitions without_offset;
    bool buffered = false;
  };
  std::map<NodeId, Wanted> wanted;
  for (auto& [id, reading] : assigned) {
    if (reading.stage != Reading::Stage::reading && reading.stage != Reading::Stage::needs_reset) continue;
    const NodeId leader = cluster.leader(id);
    const Lane lane = reading.stage == Reading::Stage::reading ? Lane::fetch : Lane::offsets;
    if (leader == kNobody || cluster.calls.in_flight(leader, lane) > 0 || !turn.passed(reading.ask_after)) continue;
    Wanted& of_leader = wanted[leader];
    of_leader.buffered = of_leader.buffered || !reading.buffer.empty();
    if (lane == Lane::fetch) {
      of_leader.parts.push_back(
          {id, cluster.image().partitions[id].leader_epoch, reading.position, reading.epoch, reading.high_watermark});
    } else {
      of_leader.without_offset.push_back(id);
      reading.ask_after = turn.now + common.retry_backoff;
    }
  }
  for (auto& [leader, w] : wanted) {
    if (!w.without_offset.empty())
      cluster.calls.send(leader, Lane::offsets,
                         ListOffsets{{},
                                     settings.reset == ConsumerSettings::Reset::latest,
                                     settings.read_committed,
                                     std::move(w.without_offset)},
                         {common.request_timeout}, turn);
    // A fetch without the partitions that are still buffered would wait for the others, and keep these from being fetched.
    if (w.parts.empty() || w.buffered || !turn.passed(throttled[leader])) continue;
    cluster.calls.send(leader, Lane::fetch,
                       Fetch{{},
                             kNone,
                             settings.read_committed,
                             settings.group,
                             settings.fetch_wait,
                             settings.fetch_min_bytes,
                             settings.partition_fetch_bytes,
                             std::move(w.parts)},
                       {common.request_timeout, settings.fetch_wait}, turn);
  }
}

void ConsumerClient::on_fetched(const Ended& ended, Turn& turn) {
  const auto* response = ended.response.as<FetchResponse>();
  if (response && response->throttle > Duration{}) throttled[ended.server] = turn.now + response->throttle;
  for (const Fetch::Part& asked : ended.request.as<Fetch>()->parts) {
    const auto at = assigned.find(asked.partition);
    if (at == assigned.end()) continue;
    Reading& reading = at->second;
    if (reading.stage != Reading::Stage::reading || reading.position != asked.offset ||
        reading.epoch != asked.last_epoch || !reading.buffer.empty())
      continue;
    const FetchResponse::Part* news = response ? response->part(asked.partition) : nullptr;
    const Error error = news ? news->error : ended.error;
    if (error == Error::offset_out_of_range) {
      turn.out.note(kOutOfRange);
      reset(reading, turn);
    } else if (error != Error::none) {
      cluster.stale = true;
      reading.ask_after = turn.now + common.retry_backoff;
    } else if (news && news->diverging) {
      // It goes on from where the logs part (KIP-320).
      if (news->diverging->end < reading.position) turn.out.note(kNoticedTruncation);
      reading.position = std::min(reading.position, news->diverging->end);
      reading.epoch = kNone;
      if (settings.reset == ConsumerSettings::Reset::none) reset(reading, turn);
    } else {
      if (std::exchange(reading.confirmed_in, asked.leader_epoch) != asked.leader_epoch)
        turn.emit({RecordEvent::Kind::positioned, asked.partition, reading.position, asked.leader_epoch,
                   std::exchange(reading.was_reset, false)});
      if (!news) continue;
      reading.high_watermark = news->high_watermark;
      reading.readable = settings.read_committed ? news->last_stable : news->high_watermark;
      reading.buffer = news->batches;
      reading.aborted = news->aborted;
    }
  }
}

/// Moves the position over as many records as there is room for, and over markers and what is aborted.
void ConsumerClient::take(PartitionId id, Reading& reading, std::int64_t& room, std::vector<Polled>& into,
                          Turn& turn) const {
  std::size_t used = 0;
  for (; used < reading.buffer.size(); ++used) {
    const Stored& stored = reading.buffer[used];
    const auto covers = [&](const Aborted& a) { return a.covers(stored); };
    if (std::none_of(reading.aborted.begin(), reading.aborted.end(), covers)) {
      for (const Records& run : stored.batch().records) {
        const Offset from = std::max(reading.position, stored.base + run.delta);
        const Offset left = stored.base + run.delta + run.count - from;
        if (left <= 0) continue;
        const Offset count = std::min(left, room);
        if (count > 0) {
          const Records part =
              run.part(run.count - static_cast<std::uint32_t>(left), static_cast<std::uint32_t>(count));
          into.push_back({id, from, part});
          turn.emit({.kind = RecordEvent::Kind::polled,
                     .partition = id,
                     .offset = from,
                     .records = part,
                     .transaction = stored.batch().transaction});
          room -= count;
          reading.position = from + count;
          reading.epoch = stored.leader_epoch;
        }
        if (count == left) continue;
        reading.buffer = reading.buffer.slice(used, reading.buffer.size() - used);
        return;
      }
    }
    reading.position = stored.end();
    reading.epoch = stored.leader_epoch;
  }
  reading.buffer.clear();
  reading.aborted.clear();
}

}  // namespace netsplit::kafka
