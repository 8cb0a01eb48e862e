#include "core/protocols/parts/advice/rule.h"

namespace netsplit::cross_shard {
namespace {

constexpr advice::Rule kRules[] = {
    {"replicated-decisions", "keep decisions in a replicated store", "a commit waits for one more round of replication",
     advice::Fix("cross_shard.gateway", "decision=replicated")},
    {"short-lock-timeout", "abort the holder of a lock after 1 s", "slow commits are aborted",
     advice::Fix("cross_shard.gateway", "lock_timeout=1s")},
    {"longer-timeouts", "four times the lock and statement timeouts", "rows stay locked longer after a crash",
     advice::Fix("cross_shard.gateway", "lock_timeout=*4 statement_timeout=*4")},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::cross_shard
