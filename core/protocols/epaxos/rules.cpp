#include "core/protocols/epaxos/server.h"
#include "core/protocols/parts/advice/suspect.h"

namespace netsplit::epaxos {
namespace {

void suspect_early_recovery(NodeId id, const Server& server, advice::Suspects& suspects) {
  suspects.push_back(
      {.node = id,
       .sign = kBeganRecovery.name,
       .what = {"{} began to recover a command after {}, which interrupts the server that is committing it", called(id),
                server.config.recovery_timeout}});
}

constexpr advice::Rule kRules[] = {
    {"more-servers", "two more servers", "two more machines, and each write waits for one more server",
     advice::Fix("epaxos.server", 2)},
    {"longer-recovery-timeout", "ten times the recovery timeout", "commands of a crashed server stay open longer",
     advice::Fix("epaxos.server", "recovery_timeout=*10"), &advice::at_each<suspect_early_recovery>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::epaxos
