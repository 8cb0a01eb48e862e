#include "core/protocols/cockroach/config.h"

#include "core/protocols/cockroach/mutations.h"

namespace netsplit::cockroach {

void NodeConfig::options(Options& o) {
  o.nodes("members", members, "The nodes of the cluster, the same list on each.");
  o.duration("max_offset", max_offset, ms(1), 5s, "How far the clocks of two nodes are taken to be apart at most.");

  // Of transactions.

  offer_mutations(o, mutation, kNodeMutations);
}

}  // namespace netsplit::cockroach
