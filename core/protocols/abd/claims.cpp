#include "core/protocols/abd/claims.h"

#include <algorithm>
#include <array>

#include "core/protocols/abd/server.h"
#include "core/protocols/parts/find_by_id.h"

namespace netsplit::abd {

std::vector<Monitor> PromiseMonitor::monitors(std::span<const NodeId> group) {
  PromiseMonitor promises;
  for (const NodeId id : group) promises.copies.push_back({id, 0, {}});
  return {Monitor::of(std::move(promises))};
}

std::span<const Label* const> PromiseMonitor::claims() {
  static constexpr std::array<const Label*, 2> kClaims{&kNoNewThenOld, &kConfirmedSurvives};
  return kClaims;
}

void PromiseMonitor::observe(NodeId changed, const Role& role, Time, std::vector<Finding>& findings) {
  const auto* server = role.as<Server>();
  const auto copy = find_in_group(copies, changed, &Copy::id);
  if (!server || copy == copies.end()) return;
  watch_disk(*copy, *server, findings);
  watch_tasks(changed, *server, findings);
}

void PromiseMonitor::watch_tasks(NodeId changed, const Server& server, std::vector<Finding>& findings) {
  for (const Server::Seen& s : server.begun) when_begun[{changed, s.task}] = told[s.key];
  for (const Server::Seen& s : server.given_up) when_begun.erase({changed, s.task});
  for (const Server::Seen& s : server.ended) {
    const auto at_begin = when_begun.extract({changed, s.task});
    const Tag floor = at_begin ? at_begin.mapped() : Tag{};
    if (s.writes ? s.tag <= floor : s.tag < floor)
      findings.push_back({&kNoNewThenOld, "#" + std::to_string(index_of(changed)) +
                                              (s.writes ? " wrote version " : " read version ") +
                                              std::to_string(s.tag.number) + " of " + s.key + ", but version " +
                                              std::to_string(floor.number) + " was known before that " +
                                              (s.writes ? "write" : "read") + " began"});
    Tag& newest = told[s.key];
    newest = std::max(newest, s.tag);
  }
}

void PromiseMonitor::watch_disk(Copy& copy, const Server& server, std::vector<Finding>& findings) {
  if (server.syncs < copy.syncs) {
    for (const auto& [key, tag] : copy.confirmed) {
      const Register* kept = server.disk.registers.find(key);
      if (!kept || kept->tag < tag)
        findings.push_back({&kConfirmedSurvives, "#" + std::to_string(index_of(copy.id)) + " has lost version " +
                                                     std::to_string(tag.number) + " of " + key +
                                                     ", which it had confirmed"});
    }
    copy.confirmed.clear();
  }
  copy.syncs = server.syncs;
  for (const Server::Seen& s : server.confirmed)
    if (s.tag.number > 0) copy.confirmed[s.key] = s.tag;
}

}  // namespace netsplit::abd
