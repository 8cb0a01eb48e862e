// The protocol of KIP-848 (Kafka: CurrentAssignmentBuilder). A member enters the group's epoch when it has given up what its target
// lacks, and is given a partition when nobody has it.
#include "core/protocols/kafka/groups/group.h"

namespace netsplit::kafka {

void Group::retarget(Coordination& c) {
  state = State::stable;
  c.turn.out.note(kRebalanceBegins, static_cast<std::uint64_t>(++generation));
  std::vector<Subscription> all;
  for (const Member& m : members) all.emplace_back(m.subscription).had = m.target;
  std::vector<Partitions> targets = assign(assignor, all, c.image);
  for (std::size_t i = 0; i < members.size(); ++i) members[i].target = std::move(targets[i]);
}

/// True if anything changed.
bool Group::reconcile(Member& who, const Partitions& owned, Coordination& c) {
  if (std::any_of(owned.begin(), owned.end(), [&](PartitionId partition) { return has(who.revoking, partition); }))
    return false;
  if (who.revoking.empty() && who.epoch == generation && who.assigned == who.target) return false;
  const Member before = who;
  who.revoking.clear();
  who.revoke_by = kForever;
  for (const PartitionId partition : who.assigned)
    if (!has(who.target, partition)) who.revoking.push_back(partition);
  if (!who.revoking.empty() && who.epoch != 0) {
    std::erase_if(who.assigned, [&](PartitionId partition) { return has(who.revoking, partition); });
    who.revoke_by = c.turn.now + who.rebalance_timeout;
    return true;
  }
  who.revoking.clear();
  if (who.epoch != generation) who.previous_epoch = std::exchange(who.epoch, generation);
  who.assigned = who.target;
  for (const Member& other : members)
    if (&other != &who)
      std::erase_if(who.assigned, [&](PartitionId partition) {
        return has(other.assigned, partition) || has(other.revoking, partition);
      });
  return who != before;
}

void Group::on_heartbeat(const Caller& caller, const ConsumerGroupHeartbeat& m, Coordination& c) {
  if (!members.empty() && protocol != GroupProtocol::consumer)
    return c.conclude(caller, Error::inconsistent_group_protocol);
  protocol = GroupProtocol::consumer;
  const bool joins = m.member.epoch == 0;
  if (const Error error = unknown(m.member); error != Error::none && !joins) return c.conclude(caller, error);
  Member* who = member(m.member.id);
  if (Member* old = who ? nullptr : instance(m.member.instance)) {
    if (!old->away) return c.conclude(caller, Error::unreleased_instance_id);
    who = old;
  }
  if (!who) who = &members.emplace_back();
  if (joins) {
    who->subscription.member = m.member.id;
    who->subscription.instance = m.member.instance;
    who->node = caller.node;
    who->rebalance_timeout = m.rebalance_timeout;
    who->session_timeout = c.config.consumer_session_timeout;
    who->away = false;
    who->epoch = 0;
  } else if (m.member.epoch != who->epoch && m.member.epoch != who->previous_epoch) {
    return c.conclude(caller,
                      Error::fenced_member_epoch);  // The previous one is that of a member whose response was lost.
  }
  who->expires = c.turn.now + who->session_timeout;
  std::vector<std::string> topics = m.topics;
  std::erase_if(topics, [&](const std::string& name) { return !c.image.topic(name); });
  const bool differs = who->subscription.topics != topics || state == State::empty;
  if (differs) {
    who->subscription.topics = std::move(topics);
    assignor = m.assignor;
    retarget(c);
  }
  if (reconcile(*who, m.owned, c) || differs) c.write(*this);
  c.reply(caller, Assignment{{}, who->epoch, who->assigned, c.config.consumer_heartbeat_interval});
}

}  // namespace netsplit::kafka
