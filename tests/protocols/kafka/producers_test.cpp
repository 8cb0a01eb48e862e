// Where a producer's records go, in which batches, and what its retries do.
#include <fmt/format.h>

#include <set>

#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/producer.h"
#include "tests/protocols/kafka/producing.h"

namespace netsplit::kafka::producers_test {
namespace {

using producing::Played;

/// The producer starts at 5 s, when its topic is there.
Scenario with(std::string_view producer, std::string_view faults = "", int partitions = 1) {
  return producing::scenario_of(fmt::format(
      R"({{"version": 1, "until": "20s", "network": {{"default": {{"latency": "1ms"}}}}, "nodes": [
        {{"name": "k", "role": "kafka.controller"}},
        {{"name": "b", "role": "kafka.broker", "config": {{"topics": [{{"name": "orders", "partitions": {}}}]}}}},
        {{"name": "p", "role": "kafka.producer", "config": {{"start": "5s", {}}}}}], "faults": [{}]}})",
      partitions, producer, faults));
}

std::string send(int at_ms, int count) {
  return fmt::format(R"({{"at": "{}ms", "do": "tell", "node": "p", "request": {{"send": {{"count": {}}}}}}})", at_ms,
                     count);
}

const ProducerClient& client(const Played& played) { return played.all<Producer>().front()->client; }

std::vector<std::uint32_t> batch_sizes(const Played& played) {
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
  Played played{with(R"("keys": 12, "rate": 100, "records": 60)", "", 4)};
  const std::vector<const Log*> logs = played.to_end().logs("orders");
  REQUIRE(logs.size() == 4);
  for (std::uint32_t i = 0; i < 4; ++i)
    for (const Stored& stored : logs[i]->batches)
      for (const Records& records : stored.batch().records) CHECK(partition_of_key(key_name(records.key), 4) == i);
  CHECK(played.committed("orders").size() == 60);
}

TEST_CASE("records without a key stay with a partition for a batch's worth of bytes, however slowly they come",
          "[kafka]") {
  Played played{with(R"("rate": 50, "records": 200, "batch.size": 1061)", "", 3)};
  std::map<std::uint32_t, std::set<const Log*>> places;
  for (const Log* log : played.to_end().logs("orders")) {
    CHECK(log->end > 0);
    for (const Stored& stored : log->batches) places[(stored.batch().records.front().number - 1) / 10].insert(log);
  }
  CHECK(places.size() == 20);
  for (const auto& [ten, logs] : places) CHECK(logs.size() == 1);
}

TEST_CASE("a batch waits for linger.ms, and takes what comes meanwhile", "[kafka]") {
  Played played{with(R"("rate": 0, "linger.ms": 500)", send(6000, 1) + "," + send(6400, 2) + "," + send(6600, 1))};
  CHECK(batch_sizes(played.to(6499ms)).empty());
  CHECK(batch_sizes(played.to(6510ms)) == std::vector<std::uint32_t>{3});
  CHECK(batch_sizes(played.to_end()) == std::vector<std::uint32_t>{3, 1});
}

TEST_CASE("a full batch doesn't linger, and a record larger than batch.size goes alone", "[kafka]") {
  Played played{with(R"("rate": 0, "linger.ms": 5000, "batch.size": 1100)", send(6000, 25))};
  CHECK(batch_sizes(played.to(6100ms)) == std::vector<std::uint32_t>{10, 10});
  CHECK(batch_sizes(played.to_end()) == std::vector<std::uint32_t>{10, 10, 5});
  Played single{with(R"("rate": 0, "linger.ms": 5000, "batch.size": 0)", send(6000, 3))};
  CHECK(batch_sizes(single.to(6100ms)) == std::vector<std::uint32_t>{1, 1, 1});
}

TEST_CASE("a send fails at its delivery timeout, and may be in the log all the same", "[kafka]") {
  Played played{with(R"("rate": 0, "request.timeout.ms": 400, "delivery.timeout.ms": 1000)",
                     fmt::format("{},{},{},{}", send(5500, 1), kAnswersLost, send(6100, 1), send(15'000, 1)))};
  CHECK(client(played.to(7099ms)).failed == 0);
  CHECK(client(played.to(7101ms)).failed == 1);
  CHECK(played.run.operations(Outcome::unknown) == 1);
  CHECK(client(played.to_end()).acknowledged == 2);
  CHECK(played.committed("orders").size() == 3);
  CHECK(played.complaints() == "");
}

TEST_CASE("after a send that never arrived, an idempotent producer goes on in a new epoch", "[kafka]") {
  Played played{with(R"("rate": 0, "request.timeout.ms": 400, "delivery.timeout.ms": 1000)",
                     fmt::format("{},{},{},{}", send(5500, 1), R"({"at": "6s", "do": "cut", "from": "p", "for": "2s"})",
                                 send(6100, 1), send(15'000, 1)))};
  const Log& log = *played.to_end().logs("orders").at(0);
  REQUIRE(log.batches.size() == 2);
  CHECK(log.batches[1].batch().producer_epoch == log.batches[0].batch().producer_epoch + 1);
  CHECK(log.batches[1].batch().sequence == 0);
}

TEST_CASE("a retry writes a record twice, unless the producer is idempotent", "[kafka]") {
  const std::string usual = R"("rate": 20, "records": 60, "keys": 1, "request.timeout.ms": 400, )";
  Played plain{with(usual + R"("enable.idempotence": false)", kAnswersLost)};
  CHECK(plain.to_end().breaks(kWrittenOnce));
  CHECK(plain.committed("orders").size() > 60);

  Played idempotent{with(usual + R"("enable.idempotence": true)", kAnswersLost)};
  CHECK(idempotent.to_end().complaints() == "");
  CHECK(idempotent.committed("orders").size() == 60);
  CHECK(idempotent.all<Broker>().front()->counts.duplicates > 0);

  Played once{with(usual + R"("retries": 0)", kAnswersLost)};
  CHECK(once.to_end().complaints() == "");
  CHECK(client(once).failed > 0);
  CHECK(client(once).retried == 0);
}

TEST_CASE("a client reconnects even if its requests time out sooner than its backoff ends", "[kafka]") {
  Played played{with(R"("rate": 10, "records": 30, "request.timeout.ms": 200)",
                     R"({"at": "4s", "do": "cut", "from": "p", "for": "8s"})")};
  CHECK(client(played.to_end()).acknowledged == 30);
}

TEST_CASE("a full buffer blocks the application until there is room", "[kafka]") {
  Played played{with(R"("rate": 100, "records": 300, "buffer.memory": 2000)", kAnswersLost)};
  const std::uint32_t made = played.to(7s).all<Producer>().front()->made;
  CHECK(played.to(7900ms).all<Producer>().front()->made == made);
  CHECK(client(played.to_end()).acknowledged == 300);
}

}  // namespace
}  // namespace netsplit::kafka::producers_test
