#include "core/contracts/transaction_claims.h"
#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/paxos_commit/coordinator.h"

namespace netsplit::paxos_commit {
namespace {

void suspect_short_ballots(NodeId id, const Coordinator& coordinator, advice::Suspects& suspects) {
  if (coordinator.config.patience >= CoordinatorConfig{}.patience) return;
  suspects.push_back({.node = id,
                      .claims = {std::string(transaction::kEverybodyDecided.name)},
                      .sign = kLeads.name,
                      .what = {"{} gave each ballot as little as {}, too little for a round trip and its disk writes",
                               called(id), coordinator.config.patience},
                      .change = "a longer ballot timeout",
                      .otherwise = advice::reconfigured<Coordinator>(
                          [](CoordinatorConfig& c) { c.patience = CoordinatorConfig{}.patience; })});
}

constexpr advice::Rule kRules[] = {
    {"longer-ballot-timeout", "ten times the ballot timeout", "a crashed leader is replaced later",
     advice::Fix("paxos_commit.coordinator", "patience=*10"), &advice::at_each<suspect_short_ballots>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::paxos_commit
