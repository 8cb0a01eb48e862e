// A leader's requests for share groups, and how it keeps their state.
#include "core/protocols/kafka/broker.h"

namespace netsplit::kafka {
namespace {

constexpr Duration kShareWriteTimeout = 5s;  // share.coordinator.write.timeout.ms
constexpr Duration kShareBackoff = ms(100);

}  // namespace

void Broker::on_share_fetch(const Caller& caller, const Value& request, Turn& turn) {
  const ShareFetch& m = *request.as<ShareFetch>();
  for (const PartitionId id : m.partitions)
    if (leads(id)) shares.partitions.try_emplace({m.member.group, id}, SharePartition{replicas[id].state.leader_epoch});
  shares.waiting.push_back({caller, request, turn.now + m.wait});
}

void Broker::on_share_acknowledge(const Caller& caller, const Value& request, Turn& turn) {
  const ShareAcknowledge& m = *request.as<ShareAcknowledge>();
  if (!leads(m.partition)) return listener.answer(caller, refusal(caller, Error::not_leader_or_follower), turn);
  const auto at = shares.partitions.find({m.member.group, m.partition});
  if (at == shares.partitions.end() || !at->second.acknowledge(m, config, turn))
    return listener.answer(caller, refusal(caller, Error::invalid_record_state), turn);
  const SharePartition& share = at->second;
  for (const auto& [offset, how] : m.records) turn.out.emit(ShareLockChanged{at->first, share.leader_epoch, offset});
  shares.waiting.push_back({caller, request, turn.now + kShareWriteTimeout, share.leader_epoch, share.version});
}

/// True once it is answered.
bool Broker::complete(const Shares::Waiting& waiting, Turn& turn) {
  const auto answer = [&](Value response) {
    listener.answer(waiting.caller, std::move(response), turn);
    return true;
  };
  if (const auto* m = waiting.request.as<ShareAcknowledge>()) {
    const auto at = shares.partitions.find({m->member.group, m->partition});
    if (at == shares.partitions.end() || at->second.leader_epoch != waiting.leader_epoch)
      return answer(refusal(waiting.caller, Error::not_leader_or_follower));
    if (at->second.written >= waiting.version) return answer(addressed(waiting.caller, Accepted{}));
    return turn.passed(waiting.deadline) && answer(refusal(waiting.caller, Error::request_timed_out));
  }
  const ShareFetch& m = *waiting.request.as<ShareFetch>();
  ShareFetchResponse response;
  for (const PartitionId id : m.partitions) {
    const auto at = shares.partitions.find({m.member.group, id});
    if (at == shares.partitions.end())
      response.misdirected = true;
    else if (at->second.stage == SharePartition::Stage::active)
      at->second.acquire(id, m, disk.logs[id], config, response, turn);
  }
  if (response.records.empty() && !response.misdirected && !turn.passed(waiting.deadline)) return false;
  for (const Acquired& a : response.records)
    turn.out.emit(ShareLockChanged{{m.member.group, a.partition},
                                   replicas[a.partition].state.leader_epoch,
                                   a.offset,
                                   a.record,
                                   waiting.caller.node,
                                   turn.now});
  return answer(addressed(waiting.caller, std::move(response)));
}

void Broker::advance_shares(Turn& turn) {
  std::erase_if(shares.partitions, [&](const auto& p) {
    return !leads(p.first.second) || replicas[p.first.second].state.leader_epoch != p.second.leader_epoch;
  });
  for (auto& [key, share] : shares.partitions) {
    const Log& log = disk.logs[key.second];
    // Where a new group begins is written down before anything is lent, or the next leader would choose again.
    if (share.stage == SharePartition::Stage::read && log.high_watermark >= replicas[key.second].epoch_start) {
      share.stage = SharePartition::Stage::beginning;
      share.start = config.share_from_earliest ? log.start : log.high_watermark;
      ++share.version;
    }
    if (share.stage == SharePartition::Stage::active) share.advance(log, config, turn);
    keep_share_state(key, share, turn);
  }
  std::erase_if(shares.waiting, [&](const Shares::Waiting& waiting) { return complete(waiting, turn); });
}

void Broker::keep_share_state(const Shares::Key& key, SharePartition& share, Turn& turn) {
  const bool reads = share.stage == SharePartition::Stage::reading;
  if (share.asking || (!reads && share.written == share.version) || !turn.passed(share.ask_after)) return;
  const auto home = image().home_of(kOffsetsTopic, key.first);
  if (!home && !has(link.wanted, std::string(kOffsetsTopic))) link.wanted.emplace_back(kOffsetsTopic);
  const NodeId coordinator = home ? image().partitions[*home].leader : kNobody;
  if (coordinator == kNobody) return;
  share.asking = true;
  const Patience patience{config.replica_socket_timeout};
  if (reads)
    calls.send(coordinator, Lane::group, ReadShareState{{}, key.first, key.second, share.leader_epoch}, patience, turn);
  else
    calls.send(coordinator, Lane::group, WriteShareState{{}, share.state(key.first, key.second)}, patience, turn);
}

void Broker::on_share_state(const Ended& ended, Turn& turn) {
  const auto* read = ended.request.as<ReadShareState>();
  const ShareState asked = read ? ShareState{{}, read->group, read->partition, read->leader_epoch}
                                : ended.request.as<WriteShareState>()->state;
  const auto at = shares.partitions.find({asked.group, asked.partition});
  if (at == shares.partitions.end() || at->second.leader_epoch != asked.leader_epoch) return;
  SharePartition& share = at->second;
  share.asking = false;
  if (ended.error != Error::none) {
    share.ask_after = turn.now + kShareBackoff;
  } else if (const auto* state = ended.response.as<ShareState>()) {
    share.load(*state);
  } else {
    share.written = asked.version;
    share.stage = SharePartition::Stage::active;
  }
}

}  // namespace netsplit::kafka
