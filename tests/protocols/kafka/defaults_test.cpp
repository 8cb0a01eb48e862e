// Each default that a lesson relies on: one run in which it is left unset, beside what Kafka's source says of it.
#include "tests/protocols/kafka/measured_run.h"

namespace netsplit::kafka::defaults_test {

using namespace measured_run;

// ServerLogConfigs.MIN_IN_SYNC_REPLICAS_DEFAULT is 1. docs/design.html, "Availability and Durability Guarantees":
// acks=all waits for the replicas that are in sync at the moment, even if that is only one.
TEST_CASE("by default Kafka waits for all in-sync replicas, and the leader alone is enough", "[kafka]") {
  const auto got =
      Run{std::string(kThreeBrokers), R"({"at": "5200ms", "do": "crash", "node": "b2..b3"})", "20s"}.measure(
          {field("acknowledged", "p", "5300ms"), field("acknowledged", "p", "11s"), field("acknowledged", "p", "20s"),
           field("sent", "p", "20s")});
  CHECK(got[0] > 0);
  CHECK(got[1] == got[0]);
  CHECK(got[2] >= got[3] - 1);
}

// KRaftConfigs: broker.session.timeout.ms is 9,000, from the last heartbeat; these come every 2,000 ms.
TEST_CASE("by default a silent Kafka broker is fenced 9 s after its last heartbeat", "[kafka]") {
  const auto got = Run{std::string(kThreeBrokers), R"({"at": "5s", "do": "crash", "node": "b3"})", "20s"}.measure(
      {time_of("note", "fenced a broker", "k1"),
       R"("time_of": {"record": "sent", "label": "broker heartbeat", "node": "b3", "from": "3s"})"});
  check_between(got[0] - got[1], 9s, ms(9100));
}

// ReplicationConfigs.REPLICA_LAG_TIME_MAX_MS_DEFAULT is 30,000, and ReplicaManager.startup looks every half of that.
TEST_CASE("by default a Kafka follower that only the controller hears leaves the ISR after 30 to 45 s", "[kafka]") {
  for (const int at : {13, 17}) {
    const std::string cut = fmt::format(R"({{"at": "{}s", "do": "cut", "from": "b3", "to": "b1"}})", at);
    const auto got = Run{std::string(kThreeBrokers), cut, "65s"}.measure(
        {time_of("note", "ISR shrank", "b1"), R"("count": {"record": "note", "label": "fenced a broker"})"});
    check_between(got[0], 1s * (at + 30), 1s * (at + 45));
    CHECK(got[1] == 0);
  }
}

// ConsumerConfig: session.timeout.ms is 45,000, from the last heartbeat; these come every 3,000 ms.
TEST_CASE("by default a silent Kafka consumer is removed from its group after 45 s", "[kafka]") {
  const auto got = Run{with_group("c1..c2"), R"({"at": "12s", "do": "crash", "node": "c2"})", "60s"}.measure(
      {time_of("note", "member timed out", "b1"),
       R"("time_of": {"record": "sent", "label": "group heartbeat", "node": "c2", "from": "9s"})"});
  check_between(got[0] - got[1], 45s, ms(45'100));
}

// GroupCoordinatorConfig.GROUP_INITIAL_REBALANCE_DELAY_MS_DEFAULT is 3,000.
TEST_CASE("by default the first member of a Kafka group waits 3 s for others", "[kafka]") {
  const auto got = Run{with_group("c1"), "", "6s"}.measure(
      {time_of("note", "rebalance begins", "b1"), time_of("note", "took partitions", "c1")});
  check_between(got[1] - got[0], 3s, ms(3100));
}

// ConsumerConfig: enable.auto.commit is true, and auto.commit.interval.ms is 5,000.
TEST_CASE("by default a Kafka consumer commits every 5 s", "[kafka]") {
  const auto got = Run{with_group("c1"), "", "25s"}.measure({time_of("sent", "offset commit", "c1", 1),
                                                             time_of("sent", "offset commit", "c1", 2),
                                                             time_of("sent", "offset commit", "c1", 3)});
  check_between(got[1] - got[0], ms(4990), ms(5100));
  check_between(got[2] - got[1], ms(4990), ms(5100));
}

// ConsumerConfig: auto.offset.reset is latest.
TEST_CASE("by default a new Kafka group reads only what is written after it has begun", "[kafka]") {
  const auto got = Run{with_group("c1", "8s", R"(, "records": 10)"),
                       R"({"at": "13s", "do": "tell", "node": "p", "request": {"send": {"count": 3}}})", "15s"}
                       .measure({field("acknowledged", "p", "15s"), field("processed", "c1", "15s")});
  CHECK(got[0] == 13);
  CHECK(got[1] == 3);
}

// GroupCoordinatorConfig: offsets.retention.minutes is 7 * 24 * 60, and is checked every 600,000 ms.
TEST_CASE("by default an empty Kafka group keeps its offsets for 7 days", "[kafka]") {
  // The first check finds them 6 days, 23 hours and 55 minutes old, and the second one 10 minutes older.
  const auto got = Run{with_group("c1", "1s", R"(, "records": 14)"),
                       R"({"at": "10s", "do": "tell", "node": "c1", "request": {"redeploy": {"for": "1h"}}},
                          {"at": "20s", "every": "1s", "times": 7, "do": "step_clock", "node": "b1", "by": "24h"},
                          {"at": "30s", "do": "step_clock", "node": "b1", "by": "-15min"})",
                       "21min"}
                       .measure({time_of("note", "offsets expired", "b1")});
  check_between(got[0], 20min, 20min + 5s);
}

// linger.ms is 5 since Kafka 4.0 (KIP-1030), and was 0 before.
TEST_CASE("by default a Kafka producer holds a lone record back for 5 ms", "[kafka]") {
  const auto got =
      Run{fmt::format(R"({}, {{"name": "p", "role": "kafka.producer", "config": {{"rate": 0}}}})", kOneBroker),
          R"({"at": "2s", "every": "1s", "times": 2, "do": "tell", "node": "p", "request": {"send": {}}})", "4s"}
          .measure({R"("time_of": {"record": "invoked", "node": "p", "from": "3s"})",
                    R"("time_of": {"record": "sent", "label": "produce", "node": "p", "from": "3s"})"});
  check_between(got[1] - got[0], ms(5), ms(5));
}

}  // namespace netsplit::kafka::defaults_test
