// Where a producer's records go, in which batches, and what its retries do.
#include <fmt/format.h>

#include <set>

#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/clients/producer.h"
#include "tests/protocols/kafka/lab.h"

namespace netsplit::kafka::producers_test {
namespace {

using lab::Play;

/// The producer starts at 5 s, when its topic is there.
Scenario with(std::string_view producer, std::string_view faults = "", int partitions = 1, Time until = 20s) {
  lab::TestCluster cluster;
  cluster.brokers = "b";
  cluster.settings = fmt::format(R"("topics": [{{"name": "orders", "partitions": {}}}])", partitions);
  cluster.producer = fmt::format(R"("start": "5s", {})", producer);
  cluster.faults = faults;
  cluster.latency = 1ms;
  return cluster.scenario(until);
}

std::string send(int at_ms, int count) {
  return fmt::format(R"({{"at": "{}ms", "do": "tell", "node": "p", "request": {{"send": {{"count": {}}}}}}})", at_ms,
                     count);
}

const ProducerClient& client(const Play& played) { return played.all<Producer>().front()->client; }

std::vector<std::uint32_t> batch_sizes(const Play& played) {
  std::vector<std::uint32_t> sizes;
  for (const Log* log : played.logs("orders"))
    for (const Stored& stored : log->batches) sizes.push_back(stored.count);
  return sizes;
}

constexpr std::string_view kAnswersLost =
    R"({"at": "6s", "do": "cut", "from": "b", "to": "p", "one_way": true, "for": "2s"})";

TEST_CASE("murmur2 gives the values of Kafka's UtilsTest", "[kafka]") {
  CHECK(murmur2("21") == -973932308);
  CHECK(murmur2("foobar") == -790332482);
  CHECK(murmur2("a-little-bit-long-string") == -985981536);
  CHECK(murmur2("a-little-bit-longer-string") == -1486304829);
  CHECK(murmur2("lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8") == -58897971);
  CHECK(murmur2("abc") == 479470107);
  // The sign bit is dropped. The absolute value would give 2.
  CHECK(partition_of_key("foobar", 10) == 6);
}

TEST_CASE("a record with a key goes to the partition of its hash", "[kafka]") {
  Play played{with(R"("keys": 12, "rate": 100, "records": 60)", "", 4)};
  const std::vector<const Log*> logs = played.to_end().logs("orders");
  REQUIRE(logs.size() == 4);
  for (std::uint32_t i = 0; i < 4; ++i)
    for (const Stored& stored : logs[i]->batches)
      for (const Records& records : stored.batch().records) CHECK(partition_of_key(key_name(records.key), 4) == i);
  CHECK(played.committed("orders").size() == 60);
}

TEST_CASE("records without a key stay with a partition for a batch's worth of bytes, however slowly they come",
          "[kafka]") {
  Play played{with(R"("rate": 50, "records": 200, "batch.size": 1061)", "", 3)};
  std::map<std::uint32_t, std::set<const Log*>> places;
  for (const Log* log : played.to_end().logs("orders")) {
    CHECK(log->end > 0);
    for (const Stored& stored : log->batches) places[(stored.batch().records.front().number - 1) / 10].insert(log);
  }
  CHECK(places.size() == 20);
  for (const auto& [ten, logs] : places) CHECK(logs.size() == 1);
}

TEST_CASE("a batch waits for linger.ms, and takes what comes meanwhile", "[kafka]") {
  Play played{with(R"("rate": 0, "linger.ms": 500)", send(6000, 1) + "," + send(6400, 2) + "," + send(6600, 1))};
  CHECK(batch_sizes(played.to(6499ms)).empty());
  CHECK(batch_sizes(played.to(6510ms)) == std::vector<std::uint32_t>{3});
  CHECK(batch_sizes(played.to_end()) == std::vector<std::uint32_t>{3, 1});
}

TEST_CASE("a full batch doesn't linger, and a record larger than batch.size goes alone", "[kafka]") {
  Play played{with(R"("rate": 0, "linger.ms": 5000, "batch.size": 1100)", send(6000, 25))};
  CHECK(batch_sizes(played.to(6100ms)) == std::vector<std::uint32_t>{10, 10});
  CHECK(batch_sizes(played.to_end()) == std::vector<std::uint32_t>{10, 10, 5});
  Play single{with(R"("rate": 0, "linger.ms": 5000, "batch.size": 0)", send(6000, 3))};
  CHECK(batch_sizes(single.to(6100ms)) == std::vector<std::uint32_t>{1, 1, 1});
}

TEST_CASE("a send fails at its delivery timeout, and may be in the log all the same", "[kafka]") {
  Play played{with(R"("rate": 0, "request.timeout.ms": 400, "delivery.timeout.ms": 1000)",
                   fmt::format("{},{},{},{}", send(5500, 1), kAnswersLost, send(6100, 1), send(15'000, 1)))};
  CHECK(client(played.to(7099ms)).failed == 0);
  CHECK(client(played.to(7101ms)).failed == 1);
  CHECK(played.run.operations(Outcome::unknown) == 1);
  CHECK(client(played.to_end()).acknowledged == 2);
  CHECK(played.committed("orders").size() == 3);
  CHECK(played.broken() == "");
}

TEST_CASE("the default delivery timeout is raised to linger.ms and request.timeout.ms together", "[kafka]") {
  const std::string faults = send(5100, 1) + R"(, {"at": "8s", "do": "cut", "from": "p"}, )" + send(9000, 1);
  const auto fails_after = [&](std::string_view request_timeout, Duration timeout) {
    INFO("request.timeout.ms=" << request_timeout);
    Play played{with(fmt::format(R"("rate": 0, "linger.ms": 2000, "request.timeout.ms": {})", request_timeout), faults,
                     1, 170s)};
    CHECK(client(played.to(9s + timeout - 1ms)).failed == 0);
    CHECK(client(played.to(9s + timeout + 1ms)).failed == 1);
  };
  fails_after("150000", 152s);
  fails_after("100000", 120s);
}

TEST_CASE("after a send that never arrived, an idempotent producer goes on in a new epoch", "[kafka]") {
  Play played{with(R"("rate": 0, "request.timeout.ms": 400, "delivery.timeout.ms": 1000)",
                   fmt::format("{},{},{},{}", send(5500, 1), R"({"at": "6s", "do": "cut", "from": "p", "for": "2s"})",
                               send(6100, 1), send(15'000, 1)))};
  const Log& log = *played.to_end().logs("orders").at(0);
  REQUIRE(log.batches.size() == 2);
  CHECK(log.batches[1].batch().producer_epoch == log.batches[0].batch().producer_epoch + 1);
  CHECK(log.batches[1].batch().sequence == 0);
}

TEST_CASE("a retry writes a record twice, unless the producer is idempotent", "[kafka]") {
  const std::string usual = R"("rate": 20, "records": 60, "keys": 1, "request.timeout.ms": 400, )";
  Play plain{with(usual + R"("enable.idempotence": false)", kAnswersLost)};
  CHECK(plain.to_end().breaks(kWrittenOnce));
  CHECK(plain.committed("orders").size() > 60);

  Play idempotent{with(usual + R"("enable.idempotence": true)", kAnswersLost)};
  CHECK(idempotent.to_end().broken() == "");
  CHECK(idempotent.committed("orders").size() == 60);
  CHECK(idempotent.all<Broker>().front()->counts.duplicates > 0);

  Play once{with(usual + R"("retries": 0)", kAnswersLost)};
  CHECK(once.to_end().broken() == "");
  CHECK(client(once).failed > 0);
  CHECK(client(once).retried == 0);
}

TEST_CASE("a client reconnects even if its requests time out sooner than its backoff ends", "[kafka]") {
  Play played{with(R"("rate": 10, "records": 30, "request.timeout.ms": 200)",
                   R"({"at": "4s", "do": "cut", "from": "p", "for": "8s"})")};
  CHECK(client(played.to_end()).acknowledged == 30);
}

TEST_CASE("a full buffer blocks the application until there is room", "[kafka]") {
  Play played{with(R"("rate": 100, "records": 300, "buffer.memory": 2000)", kAnswersLost)};
  const std::uint32_t made = played.to(7s).all<Producer>().front()->made;
  CHECK(played.to(7900ms).all<Producer>().front()->made == made);
  CHECK(client(played.to_end()).acknowledged == 300);
}

}  // namespace
}  // namespace netsplit::kafka::producers_test
