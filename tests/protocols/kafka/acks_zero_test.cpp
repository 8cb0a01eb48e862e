#include "core/protocols/kafka/claims.h"
#include "tests/protocols/kafka/lab.h"

namespace netsplit::kafka::acks_zero_test {
namespace {

/// The record of 3.5 s meets this fault, which outlasts the producer's patience.
bool loses(std::string_view fault) {
  lab::TestCluster cluster;
  cluster.brokers = "b";
  cluster.settings = "";
  cluster.producer = R"("acks": 0, "rate": 0, "request.timeout.ms": 300)";
  cluster.send(2000, 1);
  cluster.add(3000, fmt::format(R"("for": "3s", {})", fault));
  cluster.send(3500, 1);
  return lab::breaks(cluster.run(12s), kNoRecordLost);
}

}  // namespace

TEST_CASE("with acks=0 a record is lost when its request is, and not when that is only late", "[kafka]") {
  CHECK(loses(R"("do": "cut", "from": "p", "to": "b")"));
  CHECK_FALSE(loses(R"("do": "degrade", "from": "p", "to": "b", "delay": "4s")"));
  CHECK_FALSE(loses(R"("do": "pause", "node": "b")"));
}

}  // namespace netsplit::kafka::acks_zero_test
