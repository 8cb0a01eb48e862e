#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/clients/consumer.h"
#include "tests/protocols/kafka/groups_stage.h"
#include "tests/thorough.h"

namespace netsplit::kafka::groups_test {
namespace {

using groups_stage::play_of;
using groups_stage::Setup;
using lab::Play;
using Hands = std::vector<Partitions>;

constexpr std::string_view kRoundRobin = R"(, "partition.assignment.strategy": "RoundRobinAssignor")";
constexpr std::string_view kSticky = R"(, "partition.assignment.strategy": "StickyAssignor")";
constexpr std::string_view kCooperative = R"(, "partition.assignment.strategy": "CooperativeStickyAssignor")";
constexpr std::string_view kStatic = R"(, "group.instance.id": "i{node}")";
constexpr std::string_view kNewProtocol = R"(, "group.protocol": "consumer")";
constexpr std::string_view kByHand = R"(, "enable.auto.commit": false)";
constexpr std::string_view kEarliest = R"(, "auto.offset.reset": "earliest")";
constexpr std::string_view kRedeploy = R"("do": "tell", "request": {"redeploy": {"for": "1s"}})";

template <class... Settings>
std::string members(std::string_view names, const Settings&... settings) {
  return fmt::format(
      R"({{"name": "{}", "role": "kafka.consumer", "config": {{"group.id": "g", "session.timeout.ms": 3000,
    "heartbeat.interval.ms": 500, "request.timeout.ms": 2000{}}}}})",
      names, (std::string() + ... + std::string(settings)));
}

std::vector<std::string> kinds_of_groups() {
  const std::string fixed(kStatic);
  return {"",    std::string(kRoundRobin),          std::string(kSticky),      std::string(kCooperative),
          fixed, fixed + std::string(kCooperative), std::string(kNewProtocol), fixed + std::string(kNewProtocol)};
}

/// So many topics t0, t1 ... and members 1, 2 ... that subscribe to all.
struct Table {
  Image image;
  std::vector<Subscription> all;
  Table(std::uint32_t topics, std::uint32_t partitions, MemberId count) {
    std::vector<std::string> names;
    for (std::uint32_t t = 0; t < topics; ++t) {
      image.topics.push_back({names.emplace_back("t" + std::to_string(t)), t * partitions, partitions});
      image.partitions.insert(image.partitions.end(), partitions, {.topic = t});
    }
    for (MemberId id = 1; id <= count; ++id) all.push_back({.member = id, .topics = names});
  }
  Hands deal(Assignor assignor) {
    const Hands hands = assign(assignor, all, image);
    for (std::size_t i = 0; i < all.size(); ++i) all[i].had = all[i].owned = hands[i];
    return hands;
  }
};

Partitions hand_of(const Play& play, std::size_t number) {
  Partitions hand;
  for (const auto& [id, reading] : play.nth<Consumer>(number).client.assigned) hand.push_back(id);
  return hand;
}

const Group* group_in(const Play& play) {
  const auto [broker, home] = play.leader(kOffsetsTopic);
  if (!broker || !broker->groups.contains(home)) return nullptr;
  const auto& groups = broker->groups.at(home).groups;
  return groups.empty() ? nullptr : &groups.begin()->second;
}

/// Whether two of c1..c3 read one partition while the coordinator has both as members of its generation.
bool overlap(const Play& play) {
  const Group* group = group_in(play);
  Partitions taken;
  for (std::size_t i = 1; i <= 3 && group; ++i) {
    const Membership& m = play.nth<Consumer>(i).client.membership;
    const bool known = std::any_of(group->members.begin(), group->members.end(),
                                   [&](const Group::Member& each) { return each.id() == m.self.id; });
    if (!known || m.lost || (group->protocol == GroupProtocol::classic && m.self.epoch != group->generation)) continue;
    for (const auto& [id, reading] : play.nth<Consumer>(i).client.assigned) {
      if (has(taken, id)) return true;
      taken.push_back(id);
    }
  }
  return false;
}

void play_without_overlap(Play& play) {
  while (play.step())
    if (overlap(play)) FAIL("two members read one partition at " << play.world().now() / 1ms << " ms");
}

}  // namespace

// The examples in the documentation of Kafka's RangeAssignor and StickyAssignor.
TEST_CASE("Kafka's range assignor gives the first of two members four partitions of six", "[kafka]") {
  CHECK(Table(2, 3, 2).deal(Assignor::range) == Hands{{0, 1, 3, 4}, {2, 5}});
  CHECK(Table(2, 3, 2).deal(Assignor::round_robin) == Hands{{0, 2, 4}, {1, 3, 5}});
}

TEST_CASE("when a member leaves, the sticky assignor keeps five placements of five and round-robin three", "[kafka]") {
  const auto after_leaving = [](Assignor assignor) {
    Table table(4, 2, 3);
    CHECK(table.deal(assignor) == Hands{{0, 3, 6}, {1, 4, 7}, {2, 5}});
    table.all.erase(table.all.begin() + 1);
    return table.deal(assignor);
  };
  CHECK(after_leaving(Assignor::round_robin) == Hands{{0, 2, 4, 6}, {1, 3, 5, 7}});
  const Hands sticky = after_leaving(Assignor::sticky);
  CHECK(sticky[0].size() == 4);
  CHECK(sticky[1].size() == 4);
  for (const PartitionId id : {0u, 3u, 6u}) CHECK(has(sticky[0], id));
  for (const PartitionId id : {2u, 5u}) CHECK(has(sticky[1], id));
}

TEST_CASE("the cooperative assignor moves one partition of three, in two rounds", "[kafka]") {
  Table table(1, 3, 1);
  CHECK(table.deal(Assignor::cooperative) == Hands{{0, 1, 2}});
  table.all.push_back({.member = 2, .topics = {"t0"}});
  CHECK(table.deal(Assignor::cooperative) == Hands{{0, 1}, {}});
  CHECK(table.deal(Assignor::cooperative) == Hands{{0, 1}, {2}});
}

TEST_CASE("when a second consumer joins, only an eager one gives up all its partitions", "[kafka]") {
  for (const std::string_view kind : {kSticky, kCooperative, kNewProtocol}) {
    INFO(kind);
    Play play = play_of({.consumers = members("c1", kind) + "," + members("c2", kind, R"(, "start": "5s")"),
                         .partitions = 3,
                         .seconds = 9});
    REQUIRE(hand_of(play.to(4s), 1).size() == 3);
    const Epoch before = group_in(play)->generation;
    std::size_t least = 3;
    while (play.step()) least = std::min(least, hand_of(play, 1).size());
    CHECK(least == (kind == kSticky ? 0 : 2));
    CHECK(hand_of(play, 1).size() == 2);
    CHECK(hand_of(play, 2).size() == 1);
    CHECK(group_in(play)->generation - before == (kind == kCooperative ? 2 : 1));
  }
}

TEST_CASE("a static member is redeployed without a rebalance", "[kafka]") {
  for (const std::string_view kind : {std::string_view(), kCooperative, kNewProtocol}) {
    INFO(kind);
    Setup setup{.consumers = members("c1..c2", kind, kStatic, kEarliest), .seconds = 12};
    setup.fault(5000, "c1", kRedeploy);
    setup.fault(8000, "c2", kRedeploy);
    Play play = play_of(setup);
    const Hands hands{hand_of(play.to(ms(4900)), 1), hand_of(play, 2)};
    const Epoch generation = group_in(play)->generation;
    CHECK(play.to_end().broken() == "");
    CHECK(group_in(play)->generation == generation);
    CHECK(Hands{hand_of(play, 1), hand_of(play, 2)} == hands);
  }
}

TEST_CASE("consumer groups skip nothing and catch up, whatever happens to members and brokers", "[kafka]") {
  const std::vector<std::string> kinds = kinds_of_groups();
  for (std::uint64_t seed = 0; seed < thorough(48u, 8u); ++seed) {
    Rng rng{seed};
    const std::string_view commits = rng.below(2) == 0 ? kByHand : "";
    Setup setup{.consumers = members("c1..c3", kinds[seed % kinds.size()], commits, kEarliest,
                                     R"(, "processing": "40ms", "max.poll.interval.ms": 4000, "max.poll.records": 20)"),
                .seconds = 45,
                .caught_up_from = 35,
                .seed = seed};
    for (int i = 0; i < 5; ++i) {
      const std::uint64_t at = 500 + rng.below(18'000);
      const std::string node = fmt::format("c{}", 1 + rng.below(3));
      const std::uint64_t lasts = 100 + rng.below(5000);
      const std::uint64_t what = rng.below(3);
      setup.fault(at, node,
                  what == 0 ? std::string(kRedeploy)
                            : fmt::format(R"("do": "{}", "for": "{}ms")", what == 1 ? "crash" : "pause", lasts));
    }
    if (rng.below(3) > 0) setup.trouble_brokers(rng);
    // In KIP-848, a static member that is back within its session ends with UNRELEASED_INSTANCE_ID, and has to be started again.
    if (seed % kinds.size() == kinds.size() - 1)
      for (const std::string_view node : {"c1", "c2", "c3"}) setup.fault(28'000, node, kRedeploy);
    INFO(setup.text());
    Play play = play_of(setup);
    play_without_overlap(play);
    CHECK(play.broken({&kProcessedOnce}) == "");
    for (std::size_t i = 1; i <= 3; ++i) CHECK(!hand_of(play, i).empty());
  }
}

TEST_CASE("with redeploys in good order, a group processes no record twice", "[kafka]") {
  const std::vector<std::string> kinds = kinds_of_groups();
  for (std::uint64_t seed = 0; seed < thorough(24u, 8u); ++seed) {
    Rng rng{seed};
    const std::string& kind = kinds[seed % kinds.size()];
    const bool by_hand = rng.below(2) == 0 || kind.find("Cooperative") != std::string::npos;  // See the next test.
    Setup setup{.consumers = members("c1..c3", kind, by_hand ? kByHand : "", kEarliest, R"(, "processing": "40ms")"),
                .caught_up_from = 25,
                .seed = seed};
    for (int i = 0; i < 6; ++i) {
      const std::uint64_t at = 500 + rng.below(18'000);
      setup.fault(at, fmt::format("c{}", 1 + rng.below(3)), kRedeploy);
    }
    INFO(setup.text());
    Play play = play_of(setup);
    play_without_overlap(play);
    CHECK(play.broken() == "");
  }
}

// Kafka's ConsumerCoordinator commits in onJoinPrepare, and revokes in onJoinComplete.
TEST_CASE("a cooperative consumer that commits automatically hands on what it has polled during the rebalance",
          "[kafka]") {
  const auto repeats = [](std::string_view kind, std::string_view commits) {
    int runs = 0;
    for (std::uint64_t seed = 0; seed < 6; ++seed) {
      // A slow member keeps the rebalance waiting.
      Play play = play_of({.producer = R"(, "rate": 30, "keys": 30)",
                           .consumers = members("c1", kind, commits, kEarliest) + "," +
                                        members("c2", kind, commits, kEarliest, R"(, "processing": "100ms")") + "," +
                                        members("c3", kind, commits, kEarliest, R"(, "start": "4s")"),
                           .partitions = 6,
                           .seconds = 10,
                           .seed = seed});
      CHECK(play.to_end().broken({&kProcessedOnce}) == "");
      runs += play.breaks(kProcessedOnce) ? 1 : 0;
    }
    return runs;
  };
  CHECK(repeats(kCooperative, "") > 0);
  CHECK(repeats(kCooperative, kByHand) == 0);
  CHECK(repeats(kNewProtocol, "") == 0);
}

TEST_CASE("a consumer that polls too late never commits, until it takes fewer records at once", "[kafka]") {
  for (const std::string_view kind : {std::string_view(), kCooperative, kNewProtocol})
    for (const int records : {500, 10}) {
      INFO(kind << " " << records);
      Play play = play_of(
          {.producer = R"(, "rate": 1000, "records": 50)",
           .consumers = members("c1", kind, kByHand, kEarliest, fmt::format(R"(, "max.poll.records": {})", records),
                                R"(, "start": "2s", "processing": "100ms", "max.poll.interval.ms": 2000)"),
           .partitions = 1,
           .seconds = 20});
      const Consumer& consumer = play.to_end().nth<Consumer>(1);
      CHECK(play.broken({&kProcessedOnce}) == "");
      CHECK(play.breaks(kProcessedOnce) == (records == 500));
      CHECK((records == 500 ? consumer.processed > 150 : consumer.processed == 50));
      CHECK((records == 500 ? consumer.client.commits_failed >= 3 : consumer.client.commits_failed == 0));
    }
}

TEST_CASE("a crash skips records that were committed first, and repeats those that were to be committed afterwards",
          "[kafka]") {
  for (const bool first : {true, false}) {
    Setup setup{.producer = R"(, "rate": 1000, "records": 50)",
                .consumers = members("c1", kByHand, kEarliest, R"(, "start": "2s", "processing": "100ms")",
                                     first ? R"(, "commit": "before")" : ""),
                .partitions = 1,
                .seconds = 15};
    setup.fault(5000, "c1", R"("do": "crash", "for": "1s")");
    Play play = play_of(setup);
    const Label& claim = first ? kNoRecordSkipped : kProcessedOnce;
    CHECK(play.to_end().breaks(claim));
    CHECK(play.broken({&claim}) == "");
  }
}

TEST_CASE("auto.offset.reset says where a new group begins", "[kafka]") {
  const auto processed = [](std::string_view reset) {
    Setup setup{.producer = R"(, "rate": 100, "records": 20)",
                .consumers = members("c1", fmt::format(R"(, "start": "3s", "auto.offset.reset": "{}")", reset)),
                .seconds = 8};
    setup.fault(6000, "p", R"("do": "tell", "request": {"send": {"count": 3}})");
    Play play = play_of(setup);
    CHECK(play.to_end().broken() == "");
    return play.nth<Consumer>(1).processed;
  };
  CHECK(processed("earliest") == 23);
  CHECK(processed("latest") == 3);
  CHECK(processed("none") == 0);
}

TEST_CASE("with auto.offset.reset=latest, a crash before the first commit skips records", "[kafka]") {
  Setup setup{.consumers = members("c1"), .partitions = 1, .seconds = 12};
  setup.fault(3000, "c1", R"("do": "crash", "for": "2s")");
  CHECK(play_of(setup).to_end().breaks(kNoRecordSkipped));
}

}  // namespace netsplit::kafka::groups_test
