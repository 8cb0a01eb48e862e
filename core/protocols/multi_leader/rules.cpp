#include "core/protocols/multi_leader/claims.h"
#include "core/protocols/multi_leader/server.h"
#include "core/protocols/parts/advice/suspect.h"

namespace netsplit::multi_leader {
namespace {

void suspect_last_writer_wins(NodeId id, const Server& server, advice::Suspects& suspects) {
  if (server.config.resolve != Resolve::last_writer_wins) return;
  suspects.push_back({.node = id,
                      .claims = {std::string(kNoUnseenWriteLost.name)},
                      .what = "two leaders accepted writes to the same key, and only the one with the later "
                              "timestamp was kept (last writer wins)",
                      .change = "both values kept"});
}

void suspect_topology(NodeId id, const Server& server, advice::Suspects& suspects) {
  using Topology = Server::Config::Topology;
  if (server.config.topology != Topology::all_to_all)
    suspects.push_back({.node = id,
                        .claims = {"Linearizability"},
                        .what = server.config.topology == Topology::star
                                    ? "all writes pass through the first leader (topology: star)"
                                    : "writes pass from each leader only to the next (topology: ring)"});
}

constexpr advice::Rule kRules[] = {
    {"siblings", "keeping both versions of a conflict", "the application has to merge them",
     advice::Fix("multi_leader.server", "resolve=siblings"), &advice::at_each<suspect_last_writer_wins>},
    {"all-to-all", "replication from each leader to all others", "more connections",
     advice::Fix("multi_leader.server", "topology=all_to_all"), &advice::at_each<suspect_topology>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::multi_leader
