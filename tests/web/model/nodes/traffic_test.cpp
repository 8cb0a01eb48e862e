#include "web/model/nodes/traffic.h"

#include <catch2/catch_test_macros.hpp>

#include "tests/web/views/scene/running_system.h"

namespace netsplit::traffic_test {
namespace {

constexpr Duration kSecond = std::chrono::seconds{1};

struct Storm {
  Scenario scenario = std::get<Scenario>(load_builtin("services/retry_storm"));
  Timeline timeline{scenario.spec};
  Traffic traffic;

  void seek(Time at) {
    timeline.seek(at);
    traffic.follow(timeline);
  }
  NodeId node(std::string_view name) const { return timeline.world().find(name); }
};

}  // namespace

TEST_CASE("A scripted user's ring shows a refused read", "[traffic]") {
  const RunningSystem system(R"({"version": 1, "until": "5s", "nodes": [
      {"name": "db1..db3", "role": "dynamo.server", "config": {"read_quorum": 3, "quorum": "strict", "timeout": "200ms"}},
      {"name": "ben", "role": "time.user", "config": {"carries_clock": false, "steps": [
        {"wait": "500ms", "do": "get", "key": "x", "to": "db1"}, {"wait": "2s", "do": "get", "key": "x", "to": "db1"}]}}],
      "faults": [{"at": "2s", "do": "crash", "node": "db2"}]})");
  AnswerRings rings;
  system.timeline->seek(1s);
  rings.follow(*system.timeline);
  CHECK(rings.of(system.node("ben")) == Answers{.served = 1});
  system.timeline->seek(3s);
  rings.follow(*system.timeline);
  CHECK(rings.of(system.node("ben")) == Answers{.failed = 1});
}

TEST_CASE("Before a storm few requests are at a server, and in it most are of callers who have left") {
  Storm storm;
  storm.seek(9 * kSecond);
  const Pile calm = storm.traffic.piles.of(storm.node("stock"));
  CHECK(calm.size() < 20);
  CHECK(calm.left == 0);
  storm.seek(40 * kSecond);
  const Pile pile = storm.traffic.piles.of(storm.node("stock"));
  CHECK(pile.size() > 500);
  CHECK(pile.left > pile.size() / 2);
  CHECK(pile.again > 0);
  CHECK(pile_words(pile).find(" abandoned by their callers") != std::string::npos);
  storm.seek(9 * kSecond);
  CHECK(storm.traffic.piles.of(storm.node("stock")) == calm);
}

TEST_CASE("Messages on their way are known as first questions, as repeated ones, or as of use to nobody") {
  Storm storm;
  const auto count = [&](Want want) {
    std::size_t n = 0;
    storm.timeline.world().for_each_packet([&](const Packet& p) { n += storm.traffic.piles.want_of(p) == want; });
    return n;
  };
  std::size_t again = 0;
  std::size_t left = 0;
  for (int i = 0; i < 20; ++i) {
    storm.seek(9 * kSecond + i * ms(7));
    CHECK(count(Want::again) + count(Want::left) == 0);
  }
  for (int i = 0; i < 20; ++i) {
    storm.seek(40 * kSecond + i * ms(7));
    again += count(Want::again);
    left += count(Want::left);
  }
  CHECK(again > 0);
  CHECK(left > 0);
}

TEST_CASE("A client's ring is of those who were served, and in a storm of those who were not") {
  Storm storm;
  storm.seek(9 * kSecond);
  const Answers calm = storm.traffic.answers.of(storm.node("shoppers"));
  CHECK(calm.served > 50);
  CHECK(calm.failed == 0);
  storm.seek(40 * kSecond);
  const Answers none = storm.traffic.answers.of(storm.node("shoppers"));
  CHECK(none.served == 0);
  CHECK(none.failed > 50);
  CHECK(answer_words(none).ends_with(" failed in the last second"));
}

TEST_CASE("A run that takes the place of another at the same moment has rings of its own") {
  Storm storm;
  storm.seek(40 * kSecond);
  const Scenario cured = std::get<Scenario>(load_builtin("services/retry_storm_cured"));
  Timeline timeline(cured.spec);
  timeline.seek(40 * kSecond);
  storm.traffic.follow(timeline, {1, 0});
  CHECK(storm.traffic.answers.of(timeline.world().find("shoppers")).served > 50);
}

TEST_CASE("What waits in a queue is its pile, and a client that has crashed waits for nothing", "[full]") {
  RunningSystem system(R"({"version": 1, "seed": 3, "until": "60s",
    "nodes": [{"name": "q", "role": "queue.broker"}, {"name": "p", "role": "queue.producer"},
              {"name": "api", "role": "service", "config": {"steps": [{"do": "wait", "time": "30s"}]}},
              {"name": "people", "role": "service.client", "config": {"servers": "api", "rate": 10, "timeout": "50s", "patience": "50s"}}]})");
  Traffic traffic;
  system.timeline->seek(10 * kSecond);
  traffic.follow(*system.timeline);
  CHECK(traffic.piles.of(system.node("q")).first > 10);
  const Pile served = traffic.piles.of(system.node("api"));
  CHECK(served.first > 50);
  CHECK(served.left == 0);
  system.timeline->act(command::Crash{system.node("people"), false});
  traffic.follow(*system.timeline);
  const Pile abandoned = traffic.piles.of(system.node("api"));
  CHECK(abandoned.first == 0);
  CHECK(abandoned.left == served.first);
}

}  // namespace netsplit::traffic_test
