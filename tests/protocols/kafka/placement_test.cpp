// Where replicas and keys go. The rules are those of StripedReplicaPlacer.java and KafkaProducer.java of October 2024.
#include "core/protocols/kafka/placement.h"

#include <set>

#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/clients/producer.h"
#include "tests/protocols/kafka/lab.h"

namespace netsplit::kafka::placement_test {
namespace {

using namespace lab;

/// One broker for each letter, which is its rack.
std::vector<Registration> in_racks(std::string_view racks) {
  std::vector<Registration> all;
  for (const char rack : racks) all.push_back({.broker = node_id(all.size()), .fenced = false, .rack = {rack}});
  return all;
}

TEST_CASE("no rack gets a second replica while another has none", "[kafka]") {
  for (const std::string_view racks : {"aaaa", "aabbcc", "abcabc", "aaaab", "aaabbc", "abcd"}) {
    const ReplicaPlacer placer(in_racks(racks));
    const std::size_t rack_count = std::set(racks.begin(), racks.end()).size();
    std::set<NodeId> leaders;
    for (std::size_t copies = 1; copies <= racks.size(); ++copies)
      for (std::size_t partition = 0; partition < 12; ++partition) {
        const std::vector<NodeId> replicas = placer.place(partition, copies);
        std::set<char> used;
        for (const NodeId id : replicas) used.insert(racks[index_of(id)]);
        INFO(racks << ", partition " << partition << ", copies " << copies);
        CHECK(std::set(replicas.begin(), replicas.end()).size() == copies);
        CHECK(used.size() == std::min(copies, rack_count));
        leaders.insert(replicas.front());
      }
    CHECK(leaders.size() == racks.size());
  }
}

TEST_CASE("with broker.rack, writes go on when one zone of three fails", "[kafka]") {
  std::string brokers;
  for (int zone = 0; zone < 3; ++zone)
    brokers += fmt::format(R"({{"name": "b{0}..b{1}", "role": "kafka.broker", "zone": "z{2}", "config":
        {{"properties": ["broker.rack=z{2}"], "default.replication.factor": 3, "min.insync.replicas": 2}}}},)",
                           2 * zone + 1, 2 * zone + 2, zone);
  Play play{scenario_of(R"({"version": 1, "until": "25s", "nodes": [{"name": "k", "role": "kafka.controller"},)" +
                        brokers + R"({"name": "p", "role": "kafka.producer",
      "config": {"rate": 2, "start": "5s", "records": 20, "request.timeout.ms": 2000}}],
      "faults": [{"at": "8s", "do": "crash", "node": "zone=z0"}]})")};
  CHECK(play.to_end().committed("orders").size() == 20);
  CHECK(play.broken().empty());
}

TEST_CASE("partitioner.ignore.keys spreads a key over partitions, which ends its order", "[kafka]") {
  const auto breaks_order = [](const std::string& ignore) {
    TestCluster c;
    c.settings += R"(, "num.partitions": 3)";
    c.producer = R"("rate": 20, "keys": 1, "batch.size": 400, "partitioner.ignore.keys": )" + ignore;
    return Play{c.scenario(4s)}.to_end().breaks(kInOrderWithinAKey);
  };
  CHECK(breaks_order("true"));
  CHECK_FALSE(breaks_order("false"));
}

}  // namespace
}  // namespace netsplit::kafka::placement_test
