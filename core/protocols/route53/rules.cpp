#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/route53/claims.h"
#include "core/protocols/route53/control_plane.h"
#include "core/protocols/route53/hosted_zone.h"

namespace netsplit::route53 {
namespace {

void suspect_missing_health_checks(NodeId id, const HostedZone& zone, advice::Suspects& suspects) {
  if (zone.config.check_every > Duration::zero()) return;
  suspects.push_back(
      {.node = id,
       .what = {"{} runs no health checks, so a failover needs the control plane (check_every)", called(id)},
       .change = "health checks every 30 s",
       .otherwise = advice::reconfigured<HostedZone>([](auto& c) { c.check_every = 30s; })});
}

void suspect_blind_overwrite(NodeId id, const ControlPlane& control_plane, advice::Suspects& suspects) {
  if (control_plane.config.safeguards.compare_at_write) return;
  suspects.push_back(
      {.node = id,
       .claims = {std::string(kRecordNeverEmpty.name)},
       .sign = "overwrote a newer plan",
       .what = {"{} let a delayed enactor write an old plan over a newer one (compare_at_write)", called(id)}});
}

constexpr advice::Rule kRules[] = {
    {"health-checks", "DNS health checks every 10 s", "more checks",
     advice::Fix("route53.hosted_zone", "check_every=10s"), &advice::at_each<suspect_missing_health_checks>},
    {"generation-check", "a generation check on each write", "a delayed enactor's work is thrown away",
     advice::Fix("route53.control_plane", "compare_at_write=true"), &advice::at_each<suspect_blind_overwrite>},
    {"keep-plan-in-use", "a clean-up that spares the plan in use", "an old plan may serve until the next one",
     advice::Fix("route53.control_plane", "keep_plan_in_use=true")},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::route53
