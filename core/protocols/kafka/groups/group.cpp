// What both protocols have in common.
#include "core/protocols/kafka/groups/group.h"

namespace netsplit::kafka {

Group::Member* Group::member(MemberId member_id) {
  const auto at = std::find_if(members.begin(), members.end(), [&](const Member& m) { return m.id() == member_id; });
  return at == members.end() ? nullptr : &*at;
}

Group::Member* Group::instance(const std::string& name) {
  if (name.empty()) return nullptr;
  const auto at =
      std::find_if(members.begin(), members.end(), [&](const Member& m) { return m.subscription.instance == name; });
  return at == members.end() ? nullptr : &*at;
}

Error Group::unknown(const MemberOf& who) {
  if (member(who.id)) return Error::none;
  return instance(who.instance) ? Error::fenced_instance_id : Error::unknown_member_id;
}

Error Group::may_commit(const MemberOf& who, bool in_transaction) {
  if (const Error error = unknown(who); error != Error::none) return error;
  if (protocol == GroupProtocol::consumer) {
    if (who.epoch == member(who.id)->epoch) return Error::none;
    return in_transaction ? Error::illegal_generation : Error::stale_member_epoch;
  }
  if (who.epoch != generation) return Error::illegal_generation;
  return state == State::completing_rebalance && !in_transaction ? Error::rebalance_in_progress : Error::none;
}

Error Group::leave(const MemberOf& who, Coordination& c) {
  if (const Error error = unknown(who); error != Error::none) return error;
  if (protocol == GroupProtocol::consumer && !who.instance.empty()) {
    member(who.id)->away = true;
    c.write(*this);
  } else {
    remove(who.id, c);
  }
  return Error::none;
}

void Group::remove(MemberId member_id, Coordination& c) {
  dismiss(*member(member_id), Error::unknown_member_id, c);
  std::erase_if(members, [&](const Member& m) { return m.id() == member_id; });
  if (members.empty()) {
    become_empty(c);
  } else if (protocol == GroupProtocol::consumer) {
    retarget(c);
    c.write(*this);
  } else {
    prepare_rebalance(c);
  }
}

void Group::become_empty(Coordination& c) {
  state = State::empty;
  ++generation;
  empty_since = c.turn.out.now();
  c.write(*this);
}

void Group::advance(Coordination& c) {
  std::vector<MemberId> silent;
  for (const Member& m : members)
    if (!m.joining && !m.syncing && c.turn.passed(std::min(m.expires, m.revoke_by))) silent.push_back(m.id());
  for (const MemberId gone : silent) {
    c.turn.out.note(kMemberTimedOut);
    remove(gone, c);
  }
  if (state != State::preparing_rebalance) return;
  const bool all = std::all_of(members.begin(), members.end(), [](const Member& m) { return m.joining.has_value(); });
  if (c.turn.passed(join_until) || (all && c.turn.passed(gather_until))) complete_join(c);
}

}  // namespace netsplit::kafka
