#include "core/protocols/cockroach/config.h"

#include "core/protocols/cockroach/mutations.h"

namespace netsplit::cockroach {

void NodeConfig::options(Options& o) {
  o.nodes("members", members, "The nodes of the cluster, the same list on each.");
  o.duration("max_offset", max_offset, ms(1), 5s, "How far the clocks of two nodes are taken to be apart at most.");

  // Of transactions.
  o.flag("kv.transaction.write_pipelining.enabled", write_pipelining, "A write is answered before it is replicated.");
  o.flag("kv.transaction.parallel_commits.enabled", parallel_commits,
         "A commit is replicated together with the writes that are in flight.");
  o.flag("linearizable", linearizable,
         "COCKROACH_EXPERIMENTAL_LINEARIZABLE: a commit that has written waits out the maximum offset.");
  o.integer("gc.ttlseconds", gc_ttlseconds, 1, 31'536'000,
            "How many seconds a value that was overwritten can still be read.");
  o.duration("idle_in_transaction_session_timeout", idle_in_transaction_timeout, ms(10), kLongest,
             "A transaction whose client is silent for one to two times this long is rolled back.");

  offer_mutations(o, mutation, kNodeMutations);
}

}  // namespace netsplit::cockroach
