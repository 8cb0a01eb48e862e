#include "core/protocols/chain/server.h"
#include "core/protocols/parts/advice/suspect.h"

namespace netsplit::chain {
namespace {

void suspect_tail_reads(NodeId id, const Server& server, advice::Suspects& suspects) {
  if (server.config.reads == Reads::tail)
    suspects.push_back({.node = id, .what = "the last server of the chain answers all reads (reads: tail)"});
}

constexpr advice::Rule kRules[] = {
    {"tail-reads", "reads from the tail", "one server answers all reads", advice::Fix("chain.server", "reads=tail")},
    {"reads-anywhere", "reads from any server", "a server with an unconfirmed write asks the tail",
     advice::Fix("chain.server", "reads=any"), &advice::at_each<suspect_tail_reads>},
    {"faster-detection", "a quarter of the failure detection timeout", "a pause may count as a failure",
     advice::Fix("chain.master", "patience=/4")},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::chain
