#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/view_stamped/server.h"

namespace netsplit::view_stamped {
namespace {

void suspect_view_change(NodeId id, const Server& server, advice::Suspects& suspects) {
  suspects.push_back({.node = id,
                      .sign = kBeganViewChange.name,
                      .what = {"{} began a view change, and replicas wait only {} for a primary", called(id),
                               server.config.view_timeout},
                      .change = "a longer view timeout",
                      .otherwise = advice::reconfigured<Server>([](Config& c) { c.view_timeout *= 8; })});
}

constexpr advice::Rule kRules[] = {
    {"more-servers", "two more servers", "two more machines, and each write waits for one more server",
     advice::Fix("view_stamped.server", 2)},
    {"longer-view-timeout", "four times the view timeout", "a failed primary is replaced later",
     advice::Fix("view_stamped.server", "view_timeout=*4"), &advice::at_each<suspect_view_change>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::view_stamped
