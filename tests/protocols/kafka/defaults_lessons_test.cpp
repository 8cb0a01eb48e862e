// More defaults that lessons rely on: one run in which each is left unset, beside what Kafka 4.1's reference says of it.
#include "tests/protocols/kafka/measured_run.h"

namespace netsplit::kafka::defaults_lessons_test {
namespace {

using namespace measured_run;

std::string with_idle_producer(std::string_view brokers = kOneBroker) {
  return fmt::format(R"({}, {{"name": "p", "role": "kafka.producer", "config": {{"rate": 0}}}})", brokers);
}

std::string send(std::string_view at, int count) {
  return fmt::format(R"({{"at": "{}", "do": "tell", "node": "p", "request": {{"send": {{"count": {}}}}}}})", at, count);
}

std::string sent_from(std::string_view from, std::string_view label, std::string_view node, int nth = 1) {
  return fmt::format(R"("time_of": {{"record": "sent", "label": "{}", "node": "{}", "from": "{}", "nth": {}}})", label,
                     node, from, nth);
}

}  // namespace

// batch.size is 16,384. After a batch's header of 61 bytes, that leaves room for 163 records of 100 bytes.
TEST_CASE("by default a Kafka producer fills a batch, and stays with a partition, for 16 KiB", "[kafka]") {
  for (const int count : {163, 164}) {
    const auto got =
        Run{with_idle_producer(), send("3s", count), "4s"}.measure({R"("count": {"record": "invoked", "node": "p"})"});
    CHECK(got[0] == (count == 163 ? 1 : 2));
  }
  auto ends = Run{R"({"name": "b1", "role": "kafka.broker", "config": {"num.partitions": 3}},
                     {"name": "p", "role": "kafka.producer", "config": {"rate": 50, "records": 163}})",
                  "", "7s"}
                  .measure({field("orders-0/log end", "b1", "7s"), field("orders-1/log end", "b1", "7s"),
                            field("orders-2/log end", "b1", "7s")});
  std::sort(ends.begin(), ends.end());
  CHECK(ends == std::vector<std::int64_t>{0, 0, 163});
}

// min.insync.replicas: acks=all needs every in-sync replica, even where the minimum is lower, and so do consumers.
TEST_CASE("by default a Kafka producer and a reader wait for the third replica, although two are the minimum",
          "[kafka]") {
  const auto got = Run{with_idle_producer(R"({"name": "b1..b3", "role": "kafka.broker",
                                 "config": {"default.replication.factor": 3, "min.insync.replicas": 2}},
                                {"name": "c", "role": "kafka.consumer"})"),
                       R"({"at": "5s", "do": "pause", "node": "b3", "for": "4s"}, )" + send("6s", 1), "10s"}
                       .measure({field("orders-0/log end", "b2", "8900ms"), field("acknowledged", "p", "8900ms"),
                                 field("processed", "c", "8900ms"), field("acknowledged", "p", "9100ms"),
                                 field("processed", "c", "9100ms")});
  CHECK(got == std::vector<std::int64_t>{1, 0, 0, 1, 1});
}

// log.flush.interval.messages is the largest long, so flushing is left to the operating system.
TEST_CASE("by default a Kafka broker acknowledges what is only in memory", "[kafka]") {
  for (const int at : {25, 40}) {
    const std::string power_cut = fmt::format(R"({{"at": "{}s", "do": "crash", "node": "b1", "for": "1s"}})", at);
    const auto got = Run{with_idle_producer(), send("5s", 3) + ", " + power_cut, "55s"}.measure(
        {field("acknowledged", "p", "5100ms"), field("orders-0/log end", "b1", "55s")});
    CHECK(got[0] == 3);
    CHECK(got[1] == (at == 25 ? 0 : 3));
  }
}

// unclean.leader.election.enable is false.
TEST_CASE("by default a Kafka partition stays without a leader until an operator elects a stale replica", "[kafka]") {
  const auto got =
      Run{std::string(kThreeBrokers),
          R"({"at": "5s", "do": "crash", "node": "b2..b3", "for": "15s"}, {"at": "18s", "do": "crash", "node": "b1"},
             {"at": "40s", "do": "tell", "node": "k1", "request": {"elect_leaders": {"type": "unclean"}}})",
          "41s"}
          .measure({field("offline partitions", "k1", "39s"), field("offline partitions", "k1", "41s"),
                    time_of("note", "unclean election", "k1")});
  CHECK(got[0] == 1);
  CHECK(got[1] == 0);
  check_between(got[2], 40s, ms(40'100));
}

// delivery.timeout.ms is 120,000, and retries has no limit to speak of.
TEST_CASE("by default a Kafka producer keeps a record for two minutes", "[kafka]") {
  const auto got =
      Run{with_idle_producer(), R"({"at": "4s", "do": "crash", "node": "b1"}, )" + send("5s", 1), "130s"}.measure(
          {time_of("note", "send failed", "p")});
  check_between(got[0], 125s, ms(125'100));
}

// metadata.max.age.ms is 300,000. That is why a producer stays with a leader that has been replaced, and gives no errors.
TEST_CASE("by default a Kafka producer without errors asks for metadata every five minutes", "[kafka]") {
  const auto got =
      Run{fmt::format(R"({}, {{"name": "p", "role": "kafka.producer", "config": {{"rate": 1, "start": "2s"}}}})",
                      kOneBroker),
          "", "310s"}
          .measure({sent_from("10s", "metadata request", "p")});
  check_between(got[0], 302s, 303s);
}

// heartbeat.interval.ms is 3,000, and group.consumer.heartbeat.interval.ms is 5,000.
TEST_CASE("by default a Kafka consumer sends a heartbeat every 3 s, and every 5 s in the new protocol", "[kafka]") {
  const std::string nodes = with_group("c1") + R"(, {"name": "n1", "role": "kafka.consumer",
                                                     "config": {"group.id": "n", "group.protocol": "consumer"}})";
  const auto got = Run{nodes, "", "22s"}.measure(
      {sent_from("10s", "group heartbeat", "c1"), sent_from("10s", "group heartbeat", "c1", 2),
       sent_from("10s", "consumer group heartbeat", "n1"), sent_from("10s", "consumer group heartbeat", "n1", 2)});
  check_between(got[1] - got[0], 3s, ms(3020));
  check_between(got[3] - got[2], 5s, ms(5020));
}

// partition.assignment.strategy names the cooperative assignor, too, but the range assignor comes first.
TEST_CASE("by default a Kafka consumer gives up its partitions in a rebalance, even those that it gets back",
          "[kafka]") {
  const std::string nodes = with_group("c1") + R"(, {"name": "c2", "role": "kafka.consumer",
      "config": {"group.id": "g", "start": "8s", "topics": "other"}})";
  const auto got = Run{nodes, "", "15s"}.measure(
      {time_of("note", "gave up partitions", "c1"), field("partitions", "c1", "7s"), field("partitions", "c1", "15s")});
  check_between(got[0], 8s, ms(11'200));
  CHECK(got[1] == 1);
  CHECK(got[2] == 1);
}

// max.poll.records is 500, and max.poll.interval.ms is 300,000: together they allow 600 ms for a record.
TEST_CASE("by default a Kafka consumer has five minutes for 500 records", "[kafka]") {
  for (const int each : {590, 610}) {
    const std::string nodes = with_idle_producer() + fmt::format(R"(, {{"name": "c1", "role": "kafka.consumer",
        "config": {{"group.id": "g", "auto.offset.reset": "earliest", "start": "4s", "processing": "{}ms"}}}})",
                                                                 each);
    const auto got =
        Run{nodes, send("3s", 600), "315s"}.measure({R"("count": {"record": "note", "label": "polled too late"})"});
    CHECK(got[0] == (each == 590 ? 0 : 1));
  }
}

// isolation.level is read_uncommitted. transaction.timeout.ms is 60,000, and coordinators look every 10,000 ms.
TEST_CASE("by default an open Kafka transaction is read at once, and aborted after 60 to 70 s", "[kafka]") {
  const auto got =
      Run{R"({"name": "b1", "role": "kafka.broker", "config": {"transaction.state.log.num.partitions": 1,
               "transaction.state.log.replication.factor": 1, "transaction.state.log.min.isr": 1}},
             {"name": "p", "role": "kafka.producer", "config": {"rate": 1, "transactional.id": "t", "start": "4s"}},
             {"name": "usual", "role": "kafka.consumer"},
             {"name": "careful", "role": "kafka.consumer", "config": {"isolation.level": "read_committed"}})",
          R"({"at": "7s", "do": "crash", "node": "p"})", "80s"}
          .measure({field("processed", "usual", "7s"), field("processed", "careful", "80s"),
                    time_of("note", "transaction timed out", "b1"), field("orders-0/last stable offset", "b1", "60s"),
                    field("orders-0/last stable offset", "b1", "80s")});
  CHECK(got[0] == 3);
  CHECK(got[1] == 0);
  check_between(got[2], 64s, 75s);
  CHECK(got[3] == 0);
  CHECK(got[4] == 4);  // The marker has an offset, too.
}

// log.retention.hours is 168, and log.retention.check.interval.ms is 300,000.
TEST_CASE("by default a Kafka broker keeps a record for 7 days", "[kafka]") {
  // The first check finds the record 2 minutes short of that, and the second one 5 minutes older.
  const auto got =
      Run{with_idle_producer(),
          send("3s", 1) + R"(, {"at": "20s", "every": "1s", "times": 7, "do": "step_clock", "node": "b1", "by": "24h"},
                                            {"at": "30s", "do": "step_clock", "node": "b1", "by": "-7min"})",
          "11min"}
          .measure({time_of("note", "deleted segments", "b1")});
  check_between(got[0], 10min, 10min + 5s);
}

// log.cleaner.delete.retention.ms is 86,400,000, and log.cleaner.backoff.ms is 15,000.
TEST_CASE("by default a Kafka broker keeps a tombstone for a day after it first compacts it", "[kafka]") {
  // The first cleaning is at 15 s. After the steps of the clock, a day is over at 55 s.
  lab::Play played{lab::scenario_of(R"({"version": 1, "until": "65s", "network": {"default": {"latency": "1ms"}},
    "nodes": [{"name": "k1", "role": "kafka.controller"},
      {"name": "b1", "role": "kafka.broker", "config": {"log.cleanup.policy": "compact", "log.roll.ms": 1000}},
      {"name": "p", "role": "kafka.producer", "config": {"rate": 2, "keys": 2}}],
    "faults": [{"at": "4s", "do": "tell", "node": "p", "request": {"send": {"key": 9, "kind": "tombstone"}}},
      {"at": "20s", "do": "step_clock", "node": "b1", "by": "86360s"}]})")};
  const auto tombstones_at = [&](Time moment) {
    int found = 0;
    for (const Stored& stored : played.to(moment).logs("orders").at(0)->batches)
      for (const Records& records : stored.batch().records) found += records.kind == Records::Kind::tombstone ? 1 : 0;
    return found;
  };
  CHECK(tombstones_at(59s) == 1);
  CHECK(tombstones_at(62s) == 0);
}

}  // namespace netsplit::kafka::defaults_lessons_test
