#include "core/protocols/lock/claims.h"
#include "core/protocols/lock/drivers.h"
#include "core/protocols/lock/store.h"
#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/parts/locks/lock_rules.h"

namespace netsplit::lock {
namespace {

void suspect_short_lease(NodeId id, const Server& server, advice::Suspects& suspects) {
  suspects.push_back(
      {.node = id,
       .claims = {std::string(kOneHolder.name), std::string(kNoLineLost.name)},
       .sign = "lease expired",
       .given = "lock granted",
       .what = {"the lease of {}, {}, ran out before its holder was done", called(id), server.config.lease},
       .change = "a lease that lasts as long as the work",
       .otherwise = advice::reconfigured<Server>([](ServerConfig& c) { c.lease = std::chrono::hours(24); })});
}

void suspect_missing_fencing(NodeId id, const Store& store, advice::Suspects& suspects) {
  if (!store.config.fencing)
    suspects.push_back({.node = id,
                        .claims = {std::string(kNoLineLost.name)},
                        .what = {"{} accepts writes of a former lock holder (fencing: false)", called(id)}});
}

constexpr advice::Rule kRules[] = {
    {"longer-lease", "four times the lease", "after a crash, the lock is held for longer",
     advice::Fix("lock.server", "lease=*4"), &advice::at_each<suspect_short_lease>},
    {"monotonic-clock", "a monotonic clock for leases", "nothing", advice::Fix("lock.server", "clock=monotonic")},
    {"fencing", "fencing tokens", "a number in each write", advice::Fix("lock.store", "fencing=true"),
     &advice::at_each<suspect_missing_fencing>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules, parts::lock_step_rules()); }

}  // namespace netsplit::lock
