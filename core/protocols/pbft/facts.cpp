#include "core/protocols/pbft/facts.h"

#include <array>

#include "core/protocols/parts/storage/log_facts.h"
#include "core/protocols/pbft/server.h"
#include "core/protocols/pbft/votes_facts.h"

namespace netsplit::pbft {
namespace {

void read_log(const World& world, NodeId node, std::vector<facts::LogCopy>& out) {
  const auto* server = world.role(node).as<Server>();
  if (!server) return;
  facts::LogCopy& copy = out.emplace_back(facts::LogCopy{{}, {}, 1});
  for (const Server::Executed& done : server->recent)
    parts::add_decided(copy, done.sequence, done.view, "view",
                       done.request && *done.request ? &(*done.request)->op : nullptr, done.request ? "null" : "state");
}

}  // namespace

std::span<const FactSource> fact_sources() {
  static constexpr std::array kSources{
      node_facts<facts::LogCopy, &read_log>(),
      node_facts<facts::Tally, &read_tallies>(),
      node_facts<facts::Voter, &read_voter>(),
  };
  return kSources;
}

}  // namespace netsplit::pbft
