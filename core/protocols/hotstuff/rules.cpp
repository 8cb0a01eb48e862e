#include "core/protocols/hotstuff/claims.h"
#include "core/protocols/hotstuff/server.h"
#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/parts/library.h"

namespace netsplit::hotstuff {
namespace {

void suspect_liars(const WorldSpec& spec, advice::Suspects& suspects) {
  parts::suspect_too_few<Server>(spec, {std::string(kOneCommittedBranch.name), "Linearizability"}, suspects);
  parts::suspect_plain_clients<Server>(spec, suspects);
}

void suspect_short_turns(NodeId id, const Server& server, advice::Suspects& suspects) {
  if (server.config.views_per_turn == 1)
    suspects.push_back(
        {.node = id,
         .sign = kAskedForLeader.name,
         .what = {"{} had a new leader in each view, so a commit needed four working leaders in a row", called(id)},
         .change = "longer turns",
         .otherwise = advice::reconfigured<Server>([](Config& c) { c.views_per_turn = Config{}.views_per_turn; })});
}

constexpr advice::Rule kRules[] = {
    {"honest-servers", "honest servers", "", nullptr, &suspect_liars},
    {"more-servers", "three more servers", "three more machines, to tolerate one more that fails or lies",
     advice::Fix("hotstuff.server", 3)},
    {"longer-view-timeout", "four times the view timeout", "a failed primary is replaced later",
     advice::Fix("hotstuff.server", "view_timeout=*4")},
    {"longer-turns", "longer turns for each leader", "a slow leader stays longer",
     advice::Fix("hotstuff.server", "views_per_turn=+100"), &advice::at_each<suspect_short_turns>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::hotstuff
