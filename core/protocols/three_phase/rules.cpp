#include "core/contracts/transaction_claims.h"
#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/three_phase/coordinator.h"
#include "core/protocols/three_phase/participant.h"

namespace netsplit::three_phase {
namespace {

void suspect_takeover(NodeId id, const Participant& participant, advice::Suspects& suspects) {
  suspects.push_back({.node = id,
                      .claims = {std::string(transaction::kAtomicCommitment.name)},
                      .sign = kTookOver.name,
                      .what = {"{} treated every node that was silent for {} as dead, and decided without them",
                               called(id), participant.config.timeout},
                      .change = "a timeout that is longer than any partition or pause",
                      .otherwise = [](WorldSpec& other) {
                        reconfigure<Participant>(other, [](ParticipantConfig& c) { c.timeout = 24h; });
                        reconfigure<Coordinator>(other, [](CoordinatorConfig& c) { c.timeout = 24h; });
                      }});
}

constexpr advice::Rule kRules[] = {
    {"longer-timeout", "a hundred times the timeout before a takeover", "a real crash blocks the transaction that long",
     advice::Fix("three_phase.participant", "timeout=*100"), &advice::at_each<suspect_takeover>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::three_phase
