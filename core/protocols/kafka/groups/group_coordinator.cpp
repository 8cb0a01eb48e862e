#include "core/protocols/kafka/groups/group_coordinator.h"

namespace netsplit::kafka {
namespace {

constexpr Label kOffsetsExpired{"offsets expired"};

template <class... Requests>
const std::string* group_of_member(const Value& request) {
  const std::string* group = nullptr;
  match(request, [&](const Requests& m) { group = &m.member.group; }...);
  return group;
}

}  // namespace

const std::string* group_of(const Value& request) {
  if (const auto* fetch = request.as<OffsetFetch>()) return &fetch->group;
  if (const auto* read = request.as<ReadShareState>()) return &read->group;
  if (const auto* write = request.as<WriteShareState>()) return &write->state.group;
  return group_of_member<JoinGroup, SyncGroup, GroupHeartbeat, LeaveGroup, ConsumerGroupHeartbeat, OffsetCommit>(
      request);
}

void GroupCoordinator::load(const Log& log, Turn& turn) {
  for (const Stored& stored : log.batches) {
    const Batch& batch = stored.batch();
    if (batch.is_marker()) on_marker(batch);
    match(
        batch.state, [&](const Group& group) { groups[group.id] = group; }, [&](const OffsetsRecord& r) { apply(r); },
        [&](const ShareState& state) {
          shared[{state.group, state.partition}] = state;
        });
  }
  for (auto& [id, group] : groups)
    for (Group::Member& member : group.members) {
      member.expires = turn.after(member.session_timeout);
      if (member.revoke_by != kForever) member.revoke_by = turn.after(member.rebalance_timeout);
    }
}

void GroupCoordinator::apply(const OffsetsRecord& record) {
  if (record.producer != kNone) return pending.push_back(record);
  if (record.positions.empty()) offsets.erase(record.group);
  for (const Position& position : record.positions) offsets[record.group][position.partition] = position;
}

void GroupCoordinator::on_marker(const Batch& marker) {
  std::erase_if(pending, [&](const OffsetsRecord& record) {
    if (record.producer != marker.producer) return false;
    if (marker.kind == Batch::Kind::commit) apply({record.group, record.positions});
    return true;
  });
}

Error GroupCoordinator::commit(Group& group, const OffsetCommit& m, Coordination& c) {
  const bool in_transaction = m.by.producer != kNone;
  // That a transaction's offsets are fenced by the group's generation, too, is KIP-447.
  const bool unchecked = in_transaction && c.config.mutation == Mutation::no_fencing;
  if (const Error error = unchecked ? Error::none : group.may_commit(m.member, in_transaction); error != Error::none)
    return error;
  if (m.positions.empty()) return Error::none;
  OffsetsRecord record{group.id, m.positions, m.by.producer, m.by.epoch};
  apply(record);
  c.write(std::move(record));
  return Error::none;
}

void GroupCoordinator::fetch(const Caller& caller, const OffsetFetch& m, Coordination& c) {
  for (const OffsetsRecord& record : pending)
    for (const Position& position : record.positions)
      if (record.group == m.group && has(m.partitions, position.partition))
        return c.conclude(caller, Error::unstable_offset_commit);
  Offsets response;
  const auto known = offsets.find(m.group);
  for (const PartitionId id : m.partitions)
    response.positions.push_back(known != offsets.end() && known->second.contains(id) ? known->second.at(id)
                                                                                      : Position{id});
  c.reply(caller, std::move(response));
}

void GroupCoordinator::read_shared(const Caller& caller, const ReadShareState& m, Coordination& c) {
  ShareState& kept = shared.try_emplace({m.group, m.partition}, ShareState{{}, m.group, m.partition}).first->second;
  if (m.leader_epoch < kept.leader_epoch) return c.conclude(caller, Error::fenced_leader_epoch);
  if (m.leader_epoch > kept.leader_epoch) {
    kept.leader_epoch = m.leader_epoch;
    kept.version = 0;
    c.write(kept);
  }
  c.reply(caller, kept);
}

Error GroupCoordinator::write_shared(const ShareState& state, Coordination& c) {
  ShareState& kept = shared[{state.group, state.partition}];
  if (state.leader_epoch < kept.leader_epoch) return Error::fenced_leader_epoch;
  if (state.leader_epoch > kept.leader_epoch || state.version > kept.version) c.write(kept = state);
  return Error::none;
}

void GroupCoordinator::serve(const Caller& caller, const Value& request, Coordination& c) {
  if (const auto* read = request.as<ReadShareState>()) return read_shared(caller, *read, c);
  if (const auto* write = request.as<WriteShareState>()) return c.conclude(caller, write_shared(write->state, c));
  const std::string& id = *group_of(request);
  Group& group = groups.try_emplace(id, Group{.id = id}).first->second;
  match(
      request, [&](const JoinGroup& m) { group.on_join(caller, m, c); },
      [&](const SyncGroup& m) { group.on_sync(caller, m, c); },
      [&](const GroupHeartbeat& m) { c.conclude(caller, group.on_heartbeat(m, c)); },
      [&](const LeaveGroup& m) { c.conclude(caller, group.leave(m.member, c)); },
      [&](const ConsumerGroupHeartbeat& m) { group.on_heartbeat(caller, m, c); },
      [&](const OffsetCommit& m) { c.conclude(caller, commit(group, m, c)); },
      [&](const OffsetFetch& m) { fetch(caller, m, c); });
  group.advance(c);
}

void GroupCoordinator::advance(Coordination& c) {
  for (auto& [id, group] : groups) group.advance(c);
}

void GroupCoordinator::expire_offsets(Coordination& c) {
  for (const auto& [id, group] : groups) {
    if (group.state != Group::State::empty || !offsets.contains(id) ||
        (c.turn.out.now() - group.empty_since) / 1min < c.config.offsets_retention_minutes)
      continue;
    c.turn.out.note(kOffsetsExpired);
    offsets.erase(id);
    c.write(OffsetsRecord{id});
  }
}

void GroupCoordinator::resign(Coordination& c) {
  for (auto& [id, group] : groups)
    for (Group::Member& member : group.members) Group::dismiss(member, Error::not_coordinator, c);
}

}  // namespace netsplit::kafka
