// Settings and requests whose effect no lesson or random run would miss: each in a run with it and a run without.
#include "tests/protocols/kafka/measured_run.h"

namespace netsplit::kafka::settings_at_work_test {
namespace {

using namespace measured_run;

/// b1 and p. Their settings are members of a JSON object, those of the broker with a comma before each.
std::string cluster(std::string_view broker, std::string_view producer = R"("rate": 0)") {
  return fmt::format(R"({{"name": "b1", "role": "kafka.broker",
      "config": {{"offsets.topic.num.partitions": 1, "offsets.topic.replication.factor": 1{}}}}},
    {{"name": "p", "role": "kafka.producer", "config": {{{}}}}})",
                     broker, producer);
}

std::string consumers(std::string_view names, std::string_view settings) {
  return fmt::format(R"(, {{"name": "{}", "role": "kafka.consumer", "config": {{"group.id": "g", {}}}}})", names,
                     settings);
}

std::string count_of(std::string_view record, std::string_view label) {
  return fmt::format(R"("count": {{"record": "{}", "label": "{}"}})", record, label);
}

}  // namespace

// The example in the documentation of Kafka's RangeAssignor: two members, and two topics of three partitions.
TEST_CASE("a Kafka group is assigned by the assignor that its settings name", "[kafka]") {
  const auto larger_hand = [](const std::string& settings) {
    const auto got =
        Run{cluster(R"(, "num.partitions": 3)") + consumers("c1..c2", R"("topics": "orders,paid")" + settings), "",
            "20s"}
            .measure({field("partitions", "c1", "20s"), field("partitions", "c2", "20s")});
    CHECK(got[0] + got[1] == 6);
    return std::max(got[0], got[1]);
  };
  CHECK(larger_hand("") == 4);
  for (const std::string name : {"Range", "RoundRobin", "Sticky", "CooperativeSticky"}) {
    INFO(name);
    CHECK(larger_hand(R"(, "partition.assignment.strategy": ")" + name + R"(Assignor")") == (name == "Range" ? 4 : 3));
  }
  CHECK(larger_hand(R"(, "group.protocol": "consumer")") == 3);
  CHECK(larger_hand(R"(, "group.protocol": "consumer", "group.remote.assignor": "range")") == 4);
}

TEST_CASE("a fetch waits for fetch.min.bytes, but no longer than fetch.max.wait.ms", "[kafka]") {
  const auto processed = [](int records) {
    return Run{
        cluster("") + consumers("c1", R"("fetch.min.bytes": 1000, "fetch.max.wait.ms": 10000)"),
        fmt::format(R"({{"at": "7s", "do": "tell", "node": "p", "request": {{"send": {{"count": {}}}}}}})", records),
        "17s"}
        .measure({field("processed", "c1", "12s"), field("processed", "c1", "17s")});
  };
  CHECK(processed(5) == std::vector<std::int64_t>{0, 5});
  CHECK(processed(10) == std::vector<std::int64_t>{10, 10});
}

TEST_CASE("a Kafka producer has no more requests under way than max.in.flight.requests.per.connection", "[kafka]") {
  for (const int limit : {1, 3, 5}) {
    const auto got = Run{cluster("", fmt::format(R"("rate": 10, "max.in.flight.requests.per.connection": {})", limit)),
                         R"({"at": "5050ms", "do": "pause", "node": "b1"})", "8s"}
                         .measure({count_of("sent", "produce"), count_of("delivered", "produce response")});
    CHECK(got[0] - got[1] == limit);
  }
}

TEST_CASE("the lag of a Kafka consumer is what is committed to the log and not yet processed", "[kafka]") {
  const auto got = Run{cluster("") + consumers("c1", R"("processing": "100ms", "max.poll.records": 10)"),
                       R"({"at": "7s", "do": "tell", "node": "p", "request": {"send": {"count": 50}}})", "13s"}
                       .measure({field("lag", "c1", "6s"), field("processed", "c1", "8550ms"),
                                 field("lag", "c1", "8550ms"), field("lag", "c1", "13s")});
  CHECK(got == std::vector<std::int64_t>{0, 15, 35, 0});
}

TEST_CASE("a Kafka group that is away for longer than the retention skips the records that were deleted", "[kafka]") {
  for (const int retention : {3000, 60'000}) {
    const std::string broker = fmt::format(
        R"(, "log.retention.ms": {}, "log.roll.ms": 1000, "log.retention.check.interval.ms": 500)", retention);
    const auto got =
        Run{cluster(broker, R"("rate": 5, "start": "6s")") + consumers("c1", R"("auto.offset.reset": "earliest")"),
            R"({"at": "8s", "do": "tell", "node": "c1", "request": {"redeploy": {"for": "10s"}}})", "25s"}
            .measure({count_of("note", "offset out of range"), count_of("violated", "No Record Skipped")});
    CHECK((got[0] > 0) == (retention == 3000));
    CHECK(got[1] == (retention == 3000 ? 1 : 0));
  }
}

// KIP-211: the time counts from when the group becomes empty, not from its last commit.
TEST_CASE("a Kafka group keeps its offsets for as long as it has a member", "[kafka]") {
  const auto got = Run{cluster(R"(, "offsets.retention.minutes": 1, "offsets.retention.check.interval.ms": 1000)",
                               R"("records": 5)") +
                           consumers("c1", R"("auto.offset.reset": "earliest", "enable.auto.commit": false)"),
                       R"({"at": "90s", "do": "tell", "node": "c1", "request": {"redeploy": {"for": "1h"}}})", "155s"}
                       .measure({time_of("note", "offsets expired", "b1")});
  check_between(got[0], 150s, 152s);
}

TEST_CASE("a reassignment of a partition that Kafka doesn't have, or to a node that is no broker, is refused",
          "[kafka]") {
  const auto refusals = [](std::string_view partition, std::string_view to) {
    return Run{std::string(kThreeBrokers),
               fmt::format(R"({{"at": "4s", "do": "tell", "node": "k1",
                                "request": {{"reassign": {{"partition": "{}", "replicas": "{}"}}}}}})",
                           partition, to),
               "5s"}
        .measure({count_of("note", "refused a reassignment")})[0];
  };
  CHECK(refusals("orders-0", "b2") == 0);
  CHECK(refusals("orders-1", "b2") == 1);
  CHECK(refusals("orders-0", "p") == 1);
}

// What the lesson kafka/share_group says of its slider and its question.
TEST_CASE("a share group gets whole batches, so small ones spread the work and a large one doesn't", "[kafka]") {
  const auto shares = [](int batch_size) {
    auto got =
        Run{cluster(R"(, "group.share.enable": true)", fmt::format(R"("rate": 0, "batch.size": {})", batch_size)) +
                R"(, {"name": "w1..w4", "role": "kafka.share_consumer",
                             "config": {"max.poll.records": 5, "processing": "200ms"}})",
            R"({"at": "4s", "do": "tell", "node": "p", "request": {"send": {"count": 60}}})", "17s"}
            .measure({field("processed", "w1", "17s"), field("processed", "w2", "17s"), field("processed", "w3", "17s"),
                      field("processed", "w4", "17s")});
    std::sort(got.begin(), got.end());
    return got;
  };
  CHECK(shares(16'384) == std::vector<std::int64_t>{0, 0, 0, 60});
  CHECK(shares(600) == std::vector<std::int64_t>{15, 15, 15, 15});
}

}  // namespace netsplit::kafka::settings_at_work_test
