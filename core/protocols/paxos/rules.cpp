#include <algorithm>

#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/paxos/agent.h"
#include "core/protocols/paxos/claims.h"
#include "core/protocols/paxos/server.h"
#include "core/protocols/paxos/synod.h"

namespace netsplit::paxos {
namespace {

/// Once for all nodes of the role R.
template <class R, class Size>
void suspect_quorums(const WorldSpec& spec, const Size& acceptors_of, const std::vector<std::string>& claims,
                     advice::Suspects& suspects) {
  advice::Message what;
  for_each_of<R>(spec, [&](NodeId, const R& role) {
    const Quorums& quorums = role.config.quorums;
    const std::size_t all = acceptors_of(role.config);
    if (quorums.meet(all)) return;
    what = {"quorums of {} in phase 1 and {} in phase 2 need not meet among {} acceptors", quorums.to_prepare(all),
            quorums.to_accept(all), all};
  });
  if (what.empty()) return;
  suspects.push_back({.claims = claims,
                      .what = std::move(what),
                      .change = "quorums that meet",
                      .otherwise = advice::reconfigured<R>([](auto& c) { c.quorums.phase1 = 0; })});
}

/// The most members that a store has at the start or is told to have.
std::size_t most_members(const WorldSpec& spec, const multi::Config& config) {
  std::size_t most = config.members.size();
  for (const ScriptedCommand& line : spec.script)
    if (const auto* tell = std::get_if<command::Tell>(&line.command))
      if (const auto* change = tell->request.as<multi::Reconfigure>()) most = std::max(most, change->servers.size());
  return most;
}

void suspect_disjoint_quorums(const WorldSpec& spec, advice::Suspects& suspects) {
  const std::string one_value(kOneValueChosen.name);
  suspect_quorums<Agent>(
      spec, [](const AgentConfig& c) { return c.acceptors.size(); }, {one_value}, suspects);
  suspect_quorums<Synod>(
      spec, [](const SynodConfig& c) { return static_cast<std::size_t>(c.acceptors); }, {one_value}, suspects);
  suspect_quorums<multi::Server>(
      spec, [&](const multi::Config& c) { return most_members(spec, c); },
      {std::string(kOneCommandASlot.name), "Linearizability"}, suspects);
}

void suspect_duelling_proposers(const WorldSpec& spec, advice::Suspects& suspects) {
  const auto is_hasty = [](const Role& role) {
    return role.as<Agent>() && role.as<Agent>()->config.backoff == Duration::zero();
  };
  if (std::any_of(spec.roles.begin(), spec.roles.end(), is_hasty))
    suspects.push_back(
        {.claims = {std::string(kValueLearned.name)},
         .what = "proposers that were outbid tried again at once",
         .otherwise = advice::reconfigured<Agent>([](AgentConfig& c) { c.backoff = AgentConfig{}.backoff; })});
}

void suspect_lease_reads(NodeId id, const multi::Server& server, advice::Suspects& suspects) {
  if (server.config.read_mode != multi::ReadMode::lease) return;
  suspects.push_back({.node = id,
                      .claims = {std::string(kFreshUnderALease.name), "Linearizability"},
                      .what = {"{} answered under a lease, {} by its own clock, without asking anybody", called(id),
                               server.config.trusted_lease()}});
}

constexpr advice::Rule kRules[] = {
    {"more-servers", "two more servers", "two more machines, and each write waits for one more server",
     advice::Fix("paxos.server", 2)},
    {"backoff", "a random backoff", "a proposer that is outbid waits before it tries again",
     advice::Fix("paxos.proposer", "backoff=100ms"), &suspect_duelling_proposers},
    {"longer-election-timeout", "four times the election timeout", "a dead leader is replaced later",
     advice::Fix("paxos.server", "election_timeout_min=*4 election_timeout_max=*4")},
    {"majority-quorums", "majority quorums", "both phases wait for a majority",
     advice::Fix("paxos.server", "phase1_quorum=0 phase2_quorum=0"), &suspect_disjoint_quorums},
    {"log-reads", "reads through the log", "a round trip and a disk write for each read",
     advice::Fix("paxos.server", "read_mode=log"), &advice::at_each<suspect_lease_reads>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::paxos
