// Stores in one run: any two of them, and five of which one sees who answers and who lies while a cable is cut, and what each costs when it
// isn't (CAP, and PACELC).
#include <algorithm>
#include <string>

#include "core/protocols/kv/kv_client.h"
#include "tests/protocols/clocks/lab.h"
#include "tests/protocols/service/measured.h"

namespace netsplit::side_by_side_test {
namespace {

constexpr std::int64_t kMs = 1'000'000;

TEST_CASE("while a cable is cut a store is silent on one side, or has two truths", "[full]") {
  const service::Measured run("replication/one_cut_five_stores");
  const auto answered = [&](const char* client) { return run[client] > 20; };
  CHECK((answered("raft-west") && run["raft-east"] == 0 && run.word("raft") == "holds"));
  CHECK((answered("chain-east") && run["chain-west"] < 10 && run.word("chain") == "holds"));
  CHECK((answered("ring-west") && answered("ring-east") && run.word("ring") == "broken"));
  CHECK((answered("lead-west") && answered("lead-east") && run.word("lead") == "broken"));
  CHECK((answered("log-west") && run["log-east"] > 0 && run["log-east"] < run["log-west"]));
  CHECK(run.word("log") == "broken");
}

TEST_CASE("on a quiet day one truth costs somebody a way over the cable, and two cost nobody", "[full]") {
  const service::Measured run("replication/a_quiet_day");
  for (const char* fast : {"ring, write, east", "ring, read, east", "lead, write, east", "lead, read, east",
                           "log, read, east", "chain, read, east", "raft, write, west"}) {
    INFO(fast);
    CHECK(run[fast] < 10 * kMs);
  }
  for (const char* slow :
       {"raft, write, east", "raft, read, east", "log, write, east", "chain, write, east", "chain, write, west"}) {
    INFO(slow);
    CHECK(run[slow] > 40 * kMs);
    CHECK(run[slow] < 60 * kMs);
  }
}

struct Store {
  std::string nodes;  ///< the first letter of each name is a $
  std::string asked;
};
const Store kStores[] = {
    {R"({"name": "$1..$3", "role": "raft.server", "config": {"members": "$1..$3"}})", "$1..$3"},
    {R"({"name": "$1..$3", "role": "primary.server", "config": {"members": "$1..$3", "replication": "synchronous"}},
        {"name": "$o", "role": "primary.orchestrator", "config": {"watches": "$1..$3", "patience": "500ms"}},
        {"name": "$p", "role": "primary.proxy", "config": {"backends": "$1..$3"}})",
     "$p"},
    {R"({"name": "$1..$3", "role": "dynamo.server", "config": {"members": "$1..$3"}})", "$1..$3"},
    {R"({"name": "$1..$3", "role": "multi_leader.server", "config": {"members": "$1..$3"}})", "$1..$3"},
    {R"({"name": "$1..$3", "role": "time.store", "config": {"members": "$1..$3", "order_by": "hybrid"}})", "$1..$3"},
    {R"({"name": "$1..$3", "role": "abd.server", "config": {"members": "$1..$3"}})", "$1..$3"},
    {R"({"name": "$1..$3", "role": "chain.server", "config": {"members": "$1..$3"}},
        {"name": "$m", "role": "chain.master", "config": {"watches": "$1..$3"}})",
     "$1..$3"},
    {R"({"name": "$1..$3", "role": "shard.server"}, {"name": "$b", "role": "shard.balancer", "config": {"shards": "$1..$3"}},
        {"name": "$r", "role": "shard.router", "config": {"balancer": "$b"}})",
     "$r"},
};

std::string called(std::string text, char name) {
  std::replace(text.begin(), text.end(), '$', name);
  return text;
}
/// The same clients, workload and faults for each store.
std::string nodes_of(const Store& store, char name) {
  return called(store.nodes + R"(, {"name": "$c1..$c3", "role": "kv.client", "config": {"servers": ")" + store.asked +
                    R"(", "keys": 2, "key_prefix": "$-", "timeout": "200ms", "think_time": "20ms", "start": "1s"}})",
                name);
}
std::string faults_of(char name) {
  return called(R"({"at": "2s", "do": "crash", "node": "$1", "for": "1s"},
                   {"at": "4s", "do": "cut", "name": "$-apart", "from": "$3", "to": ["$1", "$2"], "for": "500ms"})",
                name);
}

TEST_CASE("any two stores stand side by side in one run, and each does what it does alone", "[full]") {
  const auto run = [](const std::string& nodes, const std::string& faults) {
    return clocks::lab(nodes, R"("default": {"latency": {"uniform": ["1ms", "5ms"]}})", 6s, faults);
  };
  for (const Store& one : kStores) {
    const World alone = run(nodes_of(one, 'a'), faults_of('a'));
    CHECK(clocks::role<kv::Client>(alone, "ac1").ok > 40);
    for (const Store& other : kStores) {
      INFO(one.nodes << "\nbeside " << other.nodes);
      const World both = run(nodes_of(one, 'a') + ", " + nodes_of(other, 'b'), faults_of('a') + ", " + faults_of('b'));
      for (std::size_t i = 0; i < alone.nodes(); ++i) {
        const auto* client = alone.role(node_id(i)).as<kv::Client>();
        if (!client) CHECK(both.role(node_id(i)) == alone.role(node_id(i)));
        // Clients number their operations together.
        if (client) CHECK(both.role(node_id(i)).as<kv::Client>()->latency_sum == client->latency_sum);
      }
    }
  }
}

}  // namespace
}  // namespace netsplit::side_by_side_test
