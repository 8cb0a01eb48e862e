#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/groups/share_claims.h"
#include "core/protocols/kafka/groups/share_consumer.h"
#include "tests/protocols/kafka/groups_stage.h"
#include "tests/thorough.h"

namespace netsplit::kafka::groups_share_test {
namespace {

using groups_stage::play_of;
using groups_stage::Setup;
using lab::Play;

const std::string kEnabled = R"(, "group.share.enable": true)";
const std::string kFromStart = kEnabled + R"(, "share.auto.offset.reset": "earliest")";
const std::string kShortLocks = kFromStart + R"(, "group.share.record.lock.duration.ms": 2000)";
constexpr std::string_view kSendPoison = R"("do": "tell", "request": {"send": {"kind": "poison"}})";

std::string workers(std::string_view names, std::string_view settings = "") {
  return fmt::format(R"({{"name": "{}", "role": "kafka.share_consumer", "config": {{"request.timeout.ms": 2000{}}}}})",
                     names, settings);
}

std::int64_t sum(const Play& play, std::size_t count, std::int64_t ShareConsumer::*field) {
  std::int64_t all = 0;
  for (std::size_t i = 1; i <= count; ++i) all += play.nth<ShareConsumer>(i).*field;
  return all;
}

/// Of orders-0.
const SharePartition& share_in(const Play& play) {
  const auto [broker, id] = play.leader("orders");
  REQUIRE(broker != nullptr);
  return broker->shares.partitions.at({"workers", id});
}

Setup at_random(std::uint64_t seed, std::string_view mutation = "") {
  Rng rng{seed};
  Setup setup{
      .brokers = kShortLocks + std::string(mutation),
      .consumers = workers("w1..w3", R"(, "processing": {"exponential": {"mean": "100ms"}}, "max.poll.records": 5)"),
      .partitions = 2,
      .seconds = 45,
      .caught_up_from = 35,
      .seed = seed};
  for (int i = 0; i < 4; ++i) {
    const std::uint64_t at = 500 + rng.below(18'000);
    const std::string node = fmt::format("w{}", 1 + rng.below(3));
    const std::uint64_t lasts = 100 + rng.below(5000);
    setup.fault(at, node, fmt::format(R"("do": "{}", "for": "{}ms")", i % 2 == 0 ? "crash" : "pause", lasts));
  }
  setup.fault(1000 + rng.below(15'000), "p", kSendPoison);
  setup.trouble_brokers(rng);
  return setup;
}

}  // namespace

TEST_CASE("five members of a share group all get work from one partition", "[kafka]") {
  Play play = play_of({.brokers = kFromStart,
                       .producer = R"(, "rate": 20, "records": 200)",
                       .consumers = workers("w1..w5", R"(, "processing": "150ms", "max.poll.records": 2)"),
                       .partitions = 1,
                       .seconds = 15,
                       .caught_up_from = 13});
  CHECK(play.to_end().broken() == "");
  CHECK(sum(play, 5, &ShareConsumer::processed) == 200);
  for (std::size_t i = 1; i <= 5; ++i) CHECK(play.nth<ShareConsumer>(i).processed >= 20);
}

TEST_CASE("a new share group begins at the end of the log", "[kafka]") {
  Setup setup{.brokers = kEnabled,
              .producer = R"(, "rate": 100, "records": 20)",
              .consumers = workers("w1", R"(, "start": "3s")"),
              .seconds = 7};
  setup.fault(6000, "p", R"("do": "tell", "request": {"send": {"count": 3}})");
  Play play = play_of(setup);
  CHECK(play.to_end().broken() == "");
  CHECK(play.nth<ShareConsumer>(1).processed == 3);
}

TEST_CASE("share groups have to be turned on at the brokers", "[kafka]") {
  const auto loaded = load_scenario(Setup{.consumers = workers("w1")}.text(), "groups");
  REQUIRE(std::holds_alternative<InputError>(loaded));
  CHECK(std::get<InputError>(loaded).line().find("group.share.enable") != std::string::npos);
}

TEST_CASE("poison is archived after five deliveries, or after one when it is rejected", "[kafka]") {
  for (const bool rejects : {false, true}) {
    Setup setup{.brokers = kFromStart,
                .producer = R"(, "records": 40)",
                .consumers = workers("w1..w2", rejects ? R"(, "on_poison": "reject")" : ""),
                .partitions = 1,
                .seconds = 7};
    setup.fault(2000, "p", kSendPoison);
    Play play = play_of(setup);
    CHECK(play.to_end().broken() == "");
    CHECK(sum(play, 2, &ShareConsumer::failed) == (rejects ? 1 : 5));
    CHECK(sum(play, 2, &ShareConsumer::processed) == 40);
    CHECK(share_in(play).archived == 1);
    CHECK(share_in(play).start == 41);
  }
}

TEST_CASE("a record whose lock runs out goes to another member, and the late acknowledgement fails", "[kafka]") {
  Play play = play_of(
      {.brokers = kShortLocks,
       .producer = R"(, "records": 1)",
       .consumers = workers("slow", R"(, "processing": "4s")") + "," + workers("fast", R"(, "start": "1500ms")"),
       .partitions = 1,
       .seconds = 7});
  CHECK(play.to(2s).nth<ShareConsumer>(2).processed == 0);
  CHECK(play.to_end().nth<ShareConsumer>(2).redelivered == 1);
  CHECK(play.nth<ShareConsumer>(1).unconfirmed == 1);
  CHECK(play.breaks(kProcessedOnce));
  CHECK(play.broken({&kProcessedOnce}) == "");
}

TEST_CASE("one locked record stops a share group 200 records later, for 30 seconds", "[kafka]") {
  Play play = play_of({.brokers = kFromStart,
                       .producer = R"(, "rate": 50, "records": 300, "batch.size": 0)",
                       .consumers = workers("stuck", R"(, "processing": "1h", "max.poll.records": 1)") + "," +
                                    workers("fast", R"(, "start": "1500ms")"),
                       .partitions = 1,
                       .seconds = 35});
  CHECK(play.to(29s).nth<ShareConsumer>(2).processed == 199);
  CHECK(share_in(play).start == 0);
  CHECK(play.to_end().nth<ShareConsumer>(2).processed == 300);
  CHECK(play.broken() == "");
}

TEST_CASE("a new leader knows what a share group has acknowledged, and how often it has released", "[kafka]") {
  Setup setup{.brokers = kFromStart,
              .producer = R"(, "rate": 0)",
              .consumers = workers("w1", R"(, "processing": "1s")"),
              .partitions = 1,
              .seconds = 22};
  setup.fault(1000, "p", kSendPoison);
  setup.fault(1500, "p", R"("do": "tell", "request": {"send": {"count": 2}})");
  setup.fault(5500, "the leader of orders-0", R"("do": "crash")");
  Play play = play_of(setup);
  const SharePartition before = share_in(play.to(ms(5400)));
  REQUIRE(before.slots.size() == 3);
  REQUIRE(before.slots[0].deliveries == 3);
  REQUIRE(before.slots[0].state == RecordState::acquired);
  REQUIRE(before.slots[2].state == RecordState::acknowledged);
  CHECK(play.to_end().broken() == "");
  CHECK(share_in(play).leader_epoch > before.leader_epoch);
  CHECK(share_in(play).start == 3);
  CHECK(play.nth<ShareConsumer>(1).processed == 2);
  CHECK(play.nth<ShareConsumer>(1).failed == 6);  // The delivery that was under way is not counted.
}

TEST_CASE("share groups keep their claims and catch up, whatever happens to members and brokers", "[kafka]") {
  for (std::uint64_t seed = 0; seed < thorough(16u, 3u); ++seed) {
    const Setup setup = at_random(seed);
    INFO(setup.text());
    CHECK(play_of(setup).to_end().broken({&kProcessedOnce}) == "");
  }
}

TEST_CASE("the claims of share groups catch their mutations", "[kafka]") {
  CHECK(play_of(at_random(1, R"(, "mutation": "lend_locked_records")")).to(10s).breaks(kOneHolder));
  CHECK(play_of(at_random(1, R"(, "mutation": "pass_open_records")")).to(10s).breaks(kNoRecordPassedOver));
}

}  // namespace netsplit::kafka::groups_share_test
