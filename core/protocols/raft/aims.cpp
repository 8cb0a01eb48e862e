#include "core/protocols/raft/aims.h"

#include <algorithm>
#include <tuple>

#include "core/protocols/parts/find_by_id.h"
#include "core/protocols/raft/server.h"

namespace netsplit::raft {

Group::Group(std::span<const NodeId> servers) {
  for (const NodeId id : servers) members_.push_back({.id = id});
}

bool Group::observe(NodeId changed, const Role& role) {
  const auto member = find_in_group(members_, changed, &Member::id);
  const auto* server = member == members_.end() ? nullptr : role.as<Server>();
  // An operator may speak to a server before its start, when it knows no membership yet.
  if (!server || server->core.configs.empty()) return false;
  const Core& core = server->core;
  member->seen = true;
  member->leads = core.is_leader();
  member->term = core.disk.term;
  member->leader = core.leader;
  member->last = core.disk.log.last_index();
  member->last_term = core.disk.log.last_term();
  member->applied = core.applied;
  const Membership& now = core.membership();
  member->voters = now.joint() ? now.next : now.voters;
  return true;
}

const Group::Member& Group::newest() const {
  return *std::max_element(members_.begin(), members_.end(), [](const Member& a, const Member& b) {
    return std::tuple(a.seen, a.last_term, a.last) < std::tuple(b.seen, b.last_term, b.last);
  });
}

std::size_t LeaderElected::followers_of(const Group::Member& leader) const {
  return static_cast<std::size_t>(std::count_if(group_.members().begin(), group_.members().end(), [&](const auto& m) {
    return leader.counts(m.id) && (m.id == leader.id || (m.seen && m.term == leader.term && m.leader == leader.id));
  }));
}

bool LeaderElected::observe(NodeId changed, const Role& role) {
  if (!group_.observe(changed, role)) return false;
  return std::any_of(group_.members().begin(), group_.members().end(),
                     [&](const Group::Member& m) { return m.leads && followers_of(m) * 2 > m.voters.size(); });
}

std::string LeaderElected::missing() const {
  const Group::Member* latest = nullptr;
  for (const Group::Member& m : group_.members())
    if (m.leads && (!latest || m.term > latest->term)) latest = &m;
  if (!latest) return "no server led";
  return "#" + std::to_string(index_of(latest->id)) + " led term " + std::to_string(latest->term) + ", followed by " +
         std::to_string(followers_of(*latest)) + " of " + std::to_string(latest->voters.size()) + " servers";
}

bool ServersAgree::observe(NodeId changed, const Role& role) {
  if (!group_.observe(changed, role)) return false;
  const Group::Member& one = group_.newest();
  return std::all_of(group_.members().begin(), group_.members().end(), [&](const Group::Member& m) {
    return !one.counts(m.id) || (m.seen && m.last == one.last && m.last_term == one.last_term && m.applied == m.last);
  });
}

std::string ServersAgree::missing() const {
  const Group::Member& newest = group_.newest();
  std::size_t seen = 0;
  const Group::Member* least = &newest;
  const Group::Member* most = &newest;
  for (const Group::Member& m : group_.members()) {
    if (!newest.counts(m.id) || !m.seen) continue;
    ++seen;
    if (m.applied < least->applied) least = &m;
    if (m.applied > most->applied) most = &m;
  }
  if (seen < newest.voters.size())
    return "only " + std::to_string(seen) + " of " + std::to_string(newest.voters.size()) +
           " servers gave a sign of life";
  return "#" + std::to_string(index_of(least->id)) + " had applied " + std::to_string(least->applied) +
         " entries, and #" + std::to_string(index_of(most->id)) + " " + std::to_string(most->applied);
}

}  // namespace netsplit::raft
