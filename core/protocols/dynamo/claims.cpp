#include "core/protocols/dynamo/claims.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/protocols/dynamo/server.h"
#include "core/protocols/parts/find_by_id.h"

namespace netsplit::dynamo {
namespace {

constexpr std::size_t kMostBegun = 1000;

std::string numbered(NodeId id) { return "#" + std::to_string(index_of(id)); }

}  // namespace

std::vector<Monitor> PromiseMonitor::monitors(std::span<const NodeId> group) {
  PromiseMonitor promises;
  for (const NodeId id : group) promises.members.push_back({.id = id});
  return {Monitor::of(std::move(promises))};
}

std::span<const Label* const> PromiseMonitor::claims() {
  static constexpr std::array<const Label*, 6> kClaims{&kNoUnseenWriteLost, &kNoLaterWriteLost, &kWriteQuorumKept,
                                                       &kReadsWrittenBack,  &kCopiesSurvive,    &kNewsMovesForward};
  return kClaims;
}

bool PromiseMonitor::makes(const Label& claim, const Role& role) {
  const auto* server = role.as<Server>();
  return &claim != &kReadsWrittenBack || !server || server->config.read_repair == ReadRepair::before_answer;
}

void PromiseMonitor::observe(NodeId changed, const Role& role, Time, std::vector<Finding>& findings) {
  const auto* server = role.as<Server>();
  const auto member = find_in_group(members, changed, &Member::id);
  if (!server || member == members.end()) return;
  if (server->syncs < member->syncs) watch_disk(*member, *server, findings);
  member->syncs = server->syncs;
  for (const Server::Seen& s : server->confirmed) member->confirmed[s.key].merge(s.seen);
  watch_versions(changed, *server, findings);
  if (server->config.conflicts == Conflicts::last_writer_wins) watch_order(*member, *server, findings);
  watch_answers(*server, findings);
  watch_reads(*server, findings);
  for (const Membership::Change& c : server->membership.changes) {
    if (c.after.newer_than(c.before)) continue;
    findings.push_back({&kNewsMovesForward, numbered(changed) + " believes an old report about " +
                                                numbered(c.after.node) +
                                                ", from before that one said that it is alive"});
  }
}

/// A write that is older by the clock than what was done before it began is done, and nobody will ever read it.
void PromiseMonitor::watch_order(Member& member, const Server& server, std::vector<Finding>& findings) {
  if (std::exchange(member.made, server.disk.made) != server.disk.made)
    for (const auto& [number, task] : server.tasks)
      if (task.phase == Server::Task::Phase::writing && task.dot == Dot{member.id, member.made})
        member.begun[member.made] = keys[task.request.op.key].done;
  if (member.begun.size() > kMostBegun) member.begun.erase(member.begun.begin());  // nobody will be told of it
  for (const Server::Seen& s : server.told) {
    Dot& latest = keys[s.key].done;
    latest = std::max(latest, s.dot);
    const auto begun = member.begun.extract(s.dot.number);
    if (begun && s.dot < begun.mapped())
      findings.push_back({&kNoLaterWriteLost, numbered(member.id) + " says that a write of " + s.key +
                                                  " is done, but it loses to a write of " +
                                                  numbered(begun.mapped().node) + " that was done before it began"});
  }
}

void PromiseMonitor::watch_versions(NodeId changed, const Server& server, std::vector<Finding>& findings) {
  for (const Server::Seen& s : server.made) {
    Key& key = keys[s.key];
    key.known.merge(s.seen);
    key.made.insert(s.dot);
  }
  for (const Server::Seen& s : server.gone) {
    Key& key = keys[s.key];
    if (key.made.erase(s.dot) == 0 || key.known.of(s.dot.node) >= s.dot.number) continue;
    findings.push_back({&kNoUnseenWriteLost, numbered(changed) + " gives up a version of " + s.key + " that " +
                                                 numbered(s.dot.node) +
                                                 " took, although nobody who had seen it has replaced it"});
  }
}

void PromiseMonitor::watch_answers(const Server& server, std::vector<Finding>& findings) const {
  for (const Server::Seen& s : server.told) {
    const auto has = [&](const Member& m) {
      const auto at = m.confirmed.find(s.key);
      return at != m.confirmed.end() && at->second.of(s.dot.node) >= s.dot.number;
    };
    const auto copies = std::count_if(members.begin(), members.end(), has);
    if (copies >= server.config.write_quorum) continue;
    findings.push_back({&kWriteQuorumKept, numbered(server.self) + " says that a write of " + s.key +
                                               " is done, but only " + std::to_string(copies) + " of the " +
                                               std::to_string(server.config.write_quorum) +
                                               " nodes that it takes have it on disk"});
  }
}

void PromiseMonitor::watch_reads(const Server& server, std::vector<Finding>& findings) const {
  const std::int64_t needed = server.config.copies - server.config.read_quorum + 1;
  for (const Server::Seen& s : server.read) {
    const auto has = [&](const Member& m) {
      const auto at = m.confirmed.find(s.key);
      return at != m.confirmed.end() && at->second.covers(s.seen);
    };
    const auto copies = std::count_if(members.begin(), members.end(), has);
    if (copies >= needed || s.seen.counts.empty()) continue;
    findings.push_back({&kReadsWrittenBack, numbered(server.self) + " answers a read of " + s.key +
                                                " with a value that only " + std::to_string(copies) + " of the " +
                                                std::to_string(needed) +
                                                " nodes that it takes have on disk, so a later read may miss it"});
  }
}

/// It has been restarted, and has what its disk had.
void PromiseMonitor::watch_disk(Member& member, const Server& server, std::vector<Finding>& findings) {
  for (auto& [key, confirmed] : member.confirmed) {
    const Object* object = server.find(key);
    const VectorClock found = object ? object->seen : VectorClock{};
    if (!found.covers(confirmed))
      findings.push_back(
          {&kCopiesSurvive, numbered(member.id) + " comes back without a write of " + key + " that it had confirmed"});
    confirmed = found;
  }
}

bool CopiesAgree::observe(NodeId changed, const Role& role) {
  const auto* server = role.as<Server>();
  for (Member& m : members_) {
    if (!server || m.id != changed || (m.seen && m.syncs == server->syncs)) continue;
    m.seen = true;
    m.syncs = server->syncs;
    m.parts.clear();
    for (const auto& [part, tree] : server->disk.parts) m.parts[part] = tree.summary().digest;
    compare(*server);
  }
  const bool all = std::all_of(members_.begin(), members_.end(), [](const Member& m) { return m.seen; });
  return all && parts_ > 0 && differ_ == 0;
}

void CopiesAgree::compare(const Server& server) {
  std::set<std::uint32_t> parts;
  for (const Member& m : members_)
    for (const auto& [part, digest] : m.parts) parts.insert(part);
  parts_ = parts.size();
  differ_ = 0;
  for (const std::uint32_t part : parts) {
    std::set<std::uint64_t> digests;
    for (const NodeId owner : server.placement.owners(part, server.config)) {
      const auto m = std::find_if(members_.begin(), members_.end(), [&](const Member& x) { return x.id == owner; });
      if (m == members_.end()) continue;
      const auto at = m->parts.find(part);
      digests.insert(at == m->parts.end() ? 0 : at->second);
    }
    differ_ += digests.size() > 1 ? 1 : 0;
  }
}

std::string CopiesAgree::missing() const {
  if (parts_ == 0) return "nothing was written";
  return std::to_string(differ_) + " of " + std::to_string(parts_) + " parts of the ring differed between nodes";
}

}  // namespace netsplit::dynamo
