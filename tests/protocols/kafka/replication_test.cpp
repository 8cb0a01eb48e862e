// Brokers and controllers step by step, and the failures that made Kafka change its rules.
#include <catch2/generators/catch_generators.hpp>
#include <utility>

#include "core/protocols/kafka/broker.h"
#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/clients/producer.h"
#include "core/protocols/kafka/controller.h"
#include "tests/protocols/kafka/lab.h"
#include "tests/thorough.h"

namespace netsplit::kafka::replication_test {
namespace {

using lab::breaks;
using lab::Play;
using lab::role;
using lab::scenario_of;
using lab::TestCluster;
using Epochs = std::vector<Log::EpochStart>;

const Log& log_of(const World& world, const char* broker) { return role<Broker>(world, broker).disk.logs.at(0); }
const PartitionState& state_at(const World& world, const char* broker) {
  return role<Broker>(world, broker).image().partitions.at(0);
}
std::int64_t acknowledged(const World& world) { return role<Producer>(world, "p").client.acknowledged; }
std::vector<NodeId> nodes(const World& world, std::initializer_list<const char*> names) {
  std::vector<NodeId> all;
  for (const char* name : names) all.push_back(world.find(name));
  return all;
}
/// Runs on until that is so, and says when.
template <class Condition>
Time when(World& world, const Condition& condition) {
  const Time limit = world.now() + 60s;
  while (!condition())
    if (!world.step(limit)) FAIL("it never happened");
  return world.now();
}

// The steps of Kafka's EpochDrivenReplicationProtocolAcceptanceTest. With ZooKeeper, a follower's restart began an epoch, too.
TEST_CASE("a leader epoch begins with a new leader, and reaches a follower with its first record", "[kafka]") {
  TestCluster lab;
  lab.brokers = "b1..b2";
  lab.settings = R"("default.replication.factor": 2)";
  lab.send(1000, 1);
  lab.stop(2000, "b2", "term", 500);
  lab.send(4000, 1);
  lab.stop(5000, "b1", "term", 500);
  lab.send(7000, 1);
  World world = lab.run(4900ms);
  for (const char* broker : {"b1", "b2"}) {
    CHECK(log_of(world, broker).end == 2);
    CHECK(log_of(world, broker).epochs == Epochs{{0, 0}});
  }
  world.run_until(6900ms);
  CHECK(log_of(world, "b2").epochs == Epochs{{0, 0}, {1, 2}});
  CHECK(log_of(world, "b1").epochs == Epochs{{0, 0}});
  world.run_until(9s);
  CHECK(log_of(world, "b1").epochs == Epochs{{0, 0}, {1, 2}});
  CHECK(acknowledged(world) == 3);
  CHECK(world.violations().empty());
}

TEST_CASE("after unclean elections in turn, a follower asks twice where the logs differ (KIP-279)", "[kafka]") {
  TestCluster lab;
  lab.brokers = "b1..b2";
  lab.settings = R"("default.replication.factor": 2, "unclean.leader.election.enable": true)";
  lab.producer = R"("rate": 0, "acks": "1", "batch.size": 0, "retry.backoff.max.ms": 100)";
  lab.send(1000, 1);
  lab.stop(2000, "b1", "term", 4000);
  lab.send(3000, 1);
  lab.stop(5000, "b2", "term", 5000);
  lab.send(7000, 3);
  lab.stop(9000, "b1", "term", 5000);
  lab.send(11000, 1);
  lab.stop(13000, "b2", "term", 5000);
  lab.send(15000, 2);
  World world = lab.run(17s);
  REQUIRE(log_of(world, "b1").end == 6);
  std::vector<Offset> ends{log_of(world, "b2").end};
  while (world.step(20s))
    if (log_of(world, "b2").end != ends.back()) ends.push_back(log_of(world, "b2").end);
  CHECK(ends == std::vector<Offset>{3, 2, 1, 6});
  CHECK(log_of(world, "b2").batches == log_of(world, "b1").batches);
  CHECK_FALSE(breaks(world, kReplicasMatch));

  lab.mutation = "one_epoch_lookup";
  const World old = lab.run(20s);
  CHECK(log_of(old, "b2").end == 6);
  CHECK(first_difference(log_of(old, "b2").batches, log_of(old, "b1").batches, 6) == 1);
  CHECK(breaks(old, kReplicasMatch));
}

TEST_CASE("a follower learns the high watermark one fetch later than its leader", "[kafka]") {
  TestCluster lab;
  lab.send(1000, 1);
  World world = lab.run(1s);
  const Time written = when(world, [&] { return log_of(world, "b1").end == 1; });
  CHECK(when(world, [&] { return log_of(world, "b2").end == 1; }) == written + 5ms);
  CHECK(log_of(world, "b1").high_watermark == 0);
  CHECK(when(world, [&] { return log_of(world, "b1").high_watermark == 1; }) == written + 10ms);
  CHECK(when(world, [&] { return acknowledged(world) == 1; }) == written + 15ms);
  // That fetch waits replica.fetch.wait.max.ms for records.
  CHECK(when(world, [&] { return log_of(world, "b2").high_watermark == 1; }) == written + 515ms);
}

TEST_CASE("a partition moves to other brokers while it is written to", "[kafka]") {
  TestCluster lab;
  lab.brokers = "b1..b5";
  lab.producer = R"("records": 50)";
  lab.cut(1900, "b5", "b1", 1000);
  lab.tell(2000, "k", R"("reassign": {"partition": "orders-0", "replicas": ["b4", "b5", "b3"]})");
  World world = lab.run(2800ms);
  CHECK(state_at(world, "b3").replicas.size() == 5);  // The old ones stay until all new ones are in sync.
  CHECK(state_at(world, "b3").leader == world.find("b1"));
  world.run_until(8s);
  CHECK(state_at(world, "b3").replicas == nodes(world, {"b4", "b5", "b3"}));
  CHECK(state_at(world, "b3").leader == world.find("b4"));
  for (const char* broker : {"b3", "b4", "b5"}) CHECK(log_of(world, broker).high_watermark == 50);
  for (const char* broker : {"b1", "b2"}) CHECK(log_of(world, broker).batches.empty());
  CHECK(acknowledged(world) == 50);
  CHECK(world.violations().empty());
}

TEST_CASE("a preferred leader gets its partition back at the next check, or when an operator asks", "[kafka]") {
  TestCluster lab;
  lab.controller_settings = R"("leader.imbalance.check.interval.seconds": 10)";
  lab.stop(2000, "b1", "term", 1000);
  World world = lab.run(9s);
  CHECK(state_at(world, "b3").leader == world.find("b2"));
  CHECK(state_at(world, "b3").isr.size() == 3);
  world.run_until(11s);
  CHECK(state_at(world, "b3").leader == world.find("b1"));

  lab.controller_settings += R"(, "auto.leader.rebalance.enable": false)";
  lab.tell(2500, "k", R"("elect_leaders": {})");  // It isn't in sync then.
  lab.tell(12000, "k", R"("elect_leaders": {})");
  World asked = lab.run(11s);
  CHECK(state_at(asked, "b3").leader == asked.find("b2"));
  asked.run_until(13s);
  CHECK(state_at(asked, "b3").leader == asked.find("b1"));
}

TEST_CASE("when the controller dies, followers go on fetching, and the next one elects leaders", "[kafka]") {
  TestCluster lab;
  lab.controllers = "k1..k3";
  lab.producer = R"("records": 200)";
  lab.add(6000, R"("do": "crash", "node": "the controller")");
  lab.stop(18000, "b1", "term", 60000);
  World world = lab.run(6s);
  const std::int64_t before = acknowledged(world);
  world.run_until(8s);
  CHECK(acknowledged(world) == before + 20);
  world.run_until(17s);
  CHECK(state_at(world, "b2").partition_epoch == 0);  // Nobody was fenced.
  world.run_until(30s);
  CHECK(state_at(world, "b2").leader == world.find("b2"));
  CHECK(acknowledged(world) == 200);
  CHECK(world.violations().empty());
}

TEST_CASE("retention deletes whole segments, by the age of their newest record or by size", "[kafka]") {
  TestCluster lab;
  lab.settings += R"(, "log.segment.bytes": 1200, "log.retention.check.interval.ms": 100)";
  for (std::uint64_t at = 1000; at <= 6000; at += 1000) lab.send(at, 5);  // Two such batches fill a segment.
  SECTION("time") {
    lab.settings += R"(, "log.retention.ms": 5000)";
    World world = lab.run(6900ms);
    CHECK(log_of(world, "b1").start == 0);
    world.run_until(7300ms);
    for (const char* broker : {"b1", "b2"}) CHECK(log_of(world, broker).start == 10);
    world.run_until(12s);
    CHECK(log_of(world, "b1").start == 30);
    CHECK(log_of(world, "b1").end == 30);
    CHECK(world.violations().empty());
  }
  SECTION("size") {
    lab.settings += R"(, "log.retention.bytes": 1500)";
    const World world = lab.run(8s);
    CHECK(log_of(world, "b1").start == 10);  // Without the next segment it would have less than that.
    CHECK(world.violations().empty());
  }
  SECTION("a follower that has missed what was deleted starts where the leader's log does") {
    lab.settings += R"(, "log.retention.bytes": 1000)";
    lab.stop(1500, "b3", "term", 6000);
    const World world = lab.run(10s);
    CHECK(log_of(world, "b3").start == 20);
    CHECK(log_of(world, "b3").batches == log_of(world, "b1").batches);
    CHECK(state_at(world, "b1").isr.size() == 3);
    CHECK(world.violations().empty());
  }
}

TEST_CASE("a quota lets a burst through, and then holds a client to its rate", "[kafka]") {
  TestCluster lab;
  lab.brokers = "b1";
  lab.producer = R"("rate": 50, "record_bytes": 1000)";
  lab.consumer = R"("auto.offset.reset": "earliest", "max.partition.fetch.bytes": 10000)";
  const bool of_producer = GENERATE(true, false);
  lab.settings = of_producer ? R"("producer_byte_rate": 10000)" : R"("consumer_byte_rate": 10000)";
  World world = lab.run(2s);
  const auto through = [&] { return of_producer ? acknowledged(world) : role<Consumer>(world, "c").processed; };
  CHECK(through() > 70);
  world.run_until(10s);
  const std::int64_t before = through();
  world.run_until(40s);
  CHECK(through() - before > 250);
  CHECK(through() - before < 330);
  CHECK(world.violations().empty());
}

TEST_CASE("only with flush.messages=1 do acknowledged records survive a power cut of all brokers", "[kafka]") {
  for (std::uint64_t at = 3000; at < 3020; at += thorough(2u, 10u)) {
    INFO("the power fails at " << at << " ms");
    TestCluster lab;
    lab.producer = R"("rate": 50, "records": 160, "request.timeout.ms": 2000)";
    lab.strike(at, "crash", "b1..b3", 1000);
    if (at == 3000) CHECK(breaks(lab.run(20s), kNoRecordLost));
    lab.settings += R"(, "log.flush.interval.messages": 1)";
    const World world = lab.run(20s);
    CHECK(world.violations().empty());
    CHECK(acknowledged(world) == 160);
    for (const char* broker : {"b1", "b2", "b3"}) CHECK(log_of(world, broker).high_watermark == 160);
  }
}

// KIP-966 promises to survive one unclean shutdown fewer than min.insync.replicas, whether or not they lose anything.
TEST_CASE("after a second unclean shutdown the last leader is elected, whatever it has lost", "[kafka]") {
  TestCluster lab;
  lab.controller_settings = R"("broker.session.timeout.ms": 3000)";
  lab.send(1000, 5);
  lab.stop(2000, "b3", "term", 60000);
  const bool killed = GENERATE(false, true);
  lab.stop(3000, "b2", killed ? "kill" : "term", 12000);
  lab.strike(8000, "crash", "b1", 4000);
  const World world = lab.run(20s);
  CHECK(state_at(world, "b2").leader == world.find(killed ? "b1" : "b2"));
  CHECK(breaks(world, kNoRecordLost) == killed);
}

TEST_CASE("a broker that is stopped in good order while it starts is still an eligible replica", "[kafka]") {
  TestCluster lab;
  lab.controller_settings = R"("broker.session.timeout.ms": 3000)";
  lab.send(1000, 5);
  lab.stop(2000, "b3", "term", 60000);
  lab.stop(3000, "b2", "term", 12000);
  lab.strike(8000, "crash", "b1", 4000);
  World starting = lab.run(15s);
  const Time registered = when(starting, [&] { return role<Broker>(starting, "b2").link.epoch != kNone; });
  lab.stop(static_cast<std::uint64_t>(registered / 1ms) + 1, "b2", "term", 5000);
  const World world = lab.run(25s);
  CHECK(state_at(world, "b2").leader == world.find("b2"));
  CHECK(world.violations().empty());
}

TEST_CASE("a broker that is still starting registers again when a late request has replaced its registration",
          "[kafka]") {
  TestCluster lab;
  lab.brokers = "b";
  lab.settings = "";
  const auto moment = [](const TestCluster& cluster, const auto& condition) {
    World world = cluster.run(0s);
    return static_cast<std::uint64_t>(when(world, [&] { return condition(role<Broker>(world, "b")); }) / 1ms);
  };
  // The first process asks to be registered, and is killed while its request is on the way.
  const std::uint64_t asked = moment(lab, [](const Broker& b) {
    return std::any_of(b.calls.connections.begin(), b.calls.connections.end(),
                       [](const Calls::Connection& c) { return c.lane == Lane::heartbeat && c.id != 0; });
  });
  const auto with_delay = [&](std::uint64_t delay) {
    TestCluster slow = lab;
    slow.add(asked - 1,
             fmt::format(R"("do": "degrade", "from": "b", "to": "k", "one_way": true, "delay": "{}ms", "for": "2ms")",
                         delay));
    slow.stop(asked + 2, "b", "kill", 100);
    slow.send(15'000, 1);
    return slow;
  };
  // It arrives just before the first heartbeat of the second process.
  const std::uint64_t registered = moment(with_delay(60'000), [](const Broker& b) { return b.link.epoch != kNone; });
  World world = with_delay(registered - asked - 3).run(0s);
  std::vector<BrokerEpoch> epochs{kNone};
  while (world.step(20s))
    if (const BrokerEpoch epoch = role<Broker>(world, "b").link.epoch; epoch != epochs.back()) epochs.push_back(epoch);
  REQUIRE(epochs.size() == 4);
  CHECK(epochs[2] == kNone);
  CHECK(epochs[3] > epochs[1]);
  CHECK(acknowledged(world) == 1);
  CHECK(world.violations().empty());
}

TEST_CASE("a proposal for the ISR names the process that had caught up, and not its successor (KIP-903)", "[kafka]") {
  const NodeId leader{0};
  const NodeId follower{1};
  const Image image{.brokers = {{leader, 1, 1, false}, {follower, 2, 2, false}}};
  Log log{.start = 5, .end = 5, .high_watermark = 5};
  Replica replica{.state = {.leader = leader, .replicas = {leader, follower}, .isr = {leader}}};
  replica.lead(leader, true, log, 0s);
  CHECK(replica.on_fetch(follower, 2, 5, log, image, 1s));
  CHECK_FALSE(replica.on_fetch(follower, 3, 0, log, image, 2s));
  CHECK(replica.followers.front().broker_epoch == 2);
}

TEST_CASE("each failure of Kafka's replication happens by the old rule, and not by the new one", "[kafka]") {
  const std::pair<std::string, const Label*> failures[] = {{"watermark_truncation", &kNoRecordLost},
                                                           {"diverged_logs", &kReplicasMatch},
                                                           {"missed_leader_change", &kReplicasMatch},
                                                           {"last_replica_standing", &kNoRecordLost},
                                                           {"jepsen_2013", &kNoRecordLost}};
  for (const auto& [name, claim] : failures)
    for (std::uint64_t seed = 1; seed <= thorough(10u, 1u); ++seed) {
      INFO(name << ", seed " << seed);
      CHECK(Play{scenario_of(load_builtin("kafka/" + name, {.seed = seed}))}.to_end().breaks(*claim));
      CHECK_FALSE(Play{scenario_of(load_builtin("kafka/" + name + "_cured", {.seed = seed}))}.to_end().breaks(*claim));
    }
}

}  // namespace
}  // namespace netsplit::kafka::replication_test
