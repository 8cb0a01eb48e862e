#include "core/scenario/fields/posts.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/link/link.h"
#include "core/scenario/fields/write_command.h"
#include "core/scenario/run.h"
#include "core/timeline/recorder.h"

namespace netsplit::posts_test {
namespace {

constexpr std::string_view kCluster = R"({{"version": 1, "seed": 3, "until": "10s",
  "nodes": [{{"name": "s1..s5", "role": "raft.server"}}, {{"name": "c1", "role": "kv.client"}}],
  "groups": {{"few": "s1..s2"}}, "network": {{"default": {{"latency": "2ms"}}}}, "faults": [{}]}})";

Scenario with(std::string_view faults) {
  auto loaded = load_scenario(fmt::format(fmt::runtime(kCluster), faults), "posts");
  const auto* error = std::get_if<InputError>(&loaded);
  INFO((error ? error->line() : std::string()));
  REQUIRE(!error);
  return std::get<Scenario>(std::move(loaded));
}

std::string refusal(std::string_view node) {
  const auto loaded = load_scenario(
      fmt::format(fmt::runtime(kCluster), fmt::format(R"({{"at": "1s", "do": "crash", "node": "{}"}})", node)),
      "posts");
  const auto* error = std::get_if<InputError>(&loaded);
  return error ? error->line() : "accepted";
}

/// A run that has been played, and what it recorded of faults: "crashed s3 at 5000".
struct Played {
  explicit Played(const Scenario& s, std::vector<PlacedCommand> commands = {})
      : run(s, std::move(commands), s.until, &recorder) {
    while (!run.advance(1'000'000)) {}
  }
  std::vector<std::string> faults() const {
    std::vector<std::string> all;
    recorder.for_each(0, recorder.end(), [&](RecordId, const Record& r) {
      const bool fault = r.kind == RecordKind::crashed || r.kind == RecordKind::restarted ||
                         r.kind == RecordKind::paused || r.kind == RecordKind::resumed || r.kind == RecordKind::command;
      if (fault)
        all.push_back(fmt::format("{} {} {}", r.time / ms(1), r.label->name,
                                  r.node == kNobody ? "nobody" : run.world().host(r.node).name));
      return true;
    });
    return all;
  }
  Recorder recorder;
  ScenarioRun run;
};

/// Who leads at a moment of a run in which nothing goes wrong.
std::string leader_at(const Scenario& s, Time at) {
  Scenario calm = s;
  calm.spec.script.clear();
  World world(calm.spec);
  world.run_until(at);
  for (const Post& post : posts_held(world))
    if (post.name == "leader") return world.host(world.holders(post).front()).name;
  return "nobody";
}

}  // namespace

TEST_CASE("a fault finds the leader when it strikes, and its end the same node") {
  const Scenario s =
      with(R"({"at": "2s", "every": "3s", "times": 2, "do": "crash", "node": "the leader", "for": "2s"})");
  const std::string first = leader_at(s, 2s);
  const Played played(s);
  const auto faults = played.faults();
  REQUIRE(faults.size() == 4);
  CHECK(faults[0] == fmt::format("2000 crash {}", first));
  CHECK(faults[1] == fmt::format("4000 restart {}", first));
  CHECK(faults[2].substr(0, 11) == "5000 crash ");
  CHECK(faults[2].substr(11) != first);  // another one leads by then
  CHECK(faults[3] == "7000 restart " + faults[2].substr(11));
}

TEST_CASE("restarting the leader is for the one that was crashed as the leader") {
  const Scenario s =
      with(R"({"at": "2s", "do": "crash", "node": "the leader"}, {"at": "5s", "do": "restart", "node": "the leader"})");
  const std::string leader = leader_at(s, 2s);
  CHECK(Played(s).faults() ==
        std::vector<std::string>{fmt::format("2000 crash {}", leader), fmt::format("5000 restart {}", leader)});
}

TEST_CASE("of two leaders the newer one is in office, and one that is down is none") {
  // The first is cut off and doesn't know that it was replaced; then all the others go, one leader after the other.
  const Scenario s =
      with(R"({"at": "2s", "do": "cut", "from": "the leader"}, {"at": "4s", "do": "crash", "node": "the leader"})");
  const std::string old = leader_at(s, 2s);
  const Played played(s);
  const auto faults = played.faults();
  REQUIRE(faults.size() == 2);
  CHECK(faults[0] == "2000 cut " + old);
  CHECK(faults[1] != "4000 crash " + old);
}

TEST_CASE("where nobody holds the post nothing happens, and the run says so") {
  const Scenario s = with(R"({"at": "0s", "do": "crash", "node": "the leader", "for": "1s"})");
  const Played played(s);
  CHECK(played.faults() == std::vector<std::string>{"0 crash nobody"});
  REQUIRE(played.run.world().strikes().size() == 1);
  CHECK(played.run.world().strikes()[0].post.found.empty());
}

TEST_CASE("two posts in one line are two nodes, and both sides of a cut may be posts") {
  const Scenario s = with(R"({"at": "2s", "do": "slow", "node": ["a follower", "a follower"], "factor": 3},
                             {"at": "3s", "do": "cut", "from": "the leader", "to": "every follower"})");
  const std::string leader = leader_at(s, 2s);
  const Played played(s);
  const auto faults = played.faults();
  REQUIRE(faults.size() == 3);
  CHECK(faults[0] != faults[1]);
  REQUIRE(played.run.world().network().cuts().size() == 1);
  CHECK(played.run.world().network().cuts()[0].from == std::vector{played.run.world().find(leader)});
  CHECK(played.run.world().network().cuts()[0].to.size() == 4);
}

TEST_CASE("every verb that names nodes takes posts") {
  const Scenario s = with(R"({"at": "2s", "do": "degrade", "from": "the leader", "loss": 0.5, "for": "1s"},
    {"at": "2s", "do": "tell", "node": "the leader", "request": {"transfer_leadership": {}}},
    {"at": "3s", "do": "step_clock", "node": "a random follower", "by": "1s", "for": "1s"},
    {"at": "3s", "do": "move_address", "node": "the leader", "holder": "a follower", "for": "1s"},
    {"at": "4s", "do": "fire", "node": "a follower", "timer": "election"},
    {"at": "5s", "do": "pause", "node": "the leader among few"})");
  const Played played(s);
  std::size_t nobody = 0;
  for (const Strike& strike : played.run.world().strikes()) nobody += strike.post.found.empty() ? 1 : 0;
  CHECK(nobody <= 1);  // whether one of few leads at 5 s is left to chance
  const World& world = played.run.world();
  for (std::size_t i = 0; i < world.nodes(); ++i) CHECK(world.clock(node_id(i)).offset == Duration{});
}

TEST_CASE("an unknown post is answered with those that there are") {
  CHECK(refusal("the leeder")
            .find("/faults/0/node: found \"the leeder\", expected a node, or whoever is the leader, "
                  "the follower, the candidate, the learner; did you mean \"the leader\"?") == 0);
  CHECK(refusal("the primary").find("whoever is the leader") != std::string::npos);
  CHECK(refusal("the leader among c1").find("expected some who can be leader, such as s1") != std::string::npos);
  CHECK(refusal("s9").find("found \"s9\", expected a node, a range") != std::string::npos);
  for (const char* good : {"the leader", "leader", "a follower", "any follower", "a random follower", "every follower",
                           "the followers", "whoever is the leader", "the leader of few", "the leader among s1..s3"})
    CHECK(refusal(good) == "accepted");
}

TEST_CASE("a link keeps the post, and opens the very same run") {
  const Scenario s = with("");
  ScenarioRun first(s, {}, 2s);
  while (!first.advance(1'000'000)) {}
  Command crash = command::Crash{stand_in(0), false};
  for (Post& post : posts_held(first.world()))
    if (post.name == "leader") crash.posts = {post};
  REQUIRE(crash.posts.size() == 1);
  Link link;
  link.scenario_text = s.text;
  link.commands = {{2s, first.world().steps(), crash}};
  link.reached = s.until;
  const Played played(s, link.commands);
  const auto opened = decode_link(encode_link(link, s));
  REQUIRE(std::holds_alternative<OpenedLink>(opened));
  const auto& [again, scenario] = std::get<OpenedLink>(opened);
  REQUIRE(again.commands.size() == 1);
  CHECK(again.commands[0].command.posts.at(0).name == "leader");
  CHECK(played.faults() == std::vector<std::string>{"2000 crash " + leader_at(s, 2s)});
  CHECK(Played(scenario, again.commands).run.world().hash() == played.run.world().hash());
}

TEST_CASE("each family tells its posts", "[full]") {
  const auto names = [](std::string_view role) {
    std::string all;
    for (const ToldPost& post : posts_of_role(role)) all += fmt::format("{}{}", all.empty() ? "" : ", ", post.name);
    return all;
  };
  CHECK(names("raft.server") == "leader, follower, candidate, learner");
  CHECK(names("primary.server") == "primary, replica");
  CHECK(names("chain.server") == "head, tail");
  CHECK(names("two_phase.coordinator") == "coordinator");
  CHECK(names("two_phase.participant") == "participant");
  CHECK(names("shard.server") == "primary, owner");
  CHECK(names("lock.client") == "holder of the lock");
  CHECK(names("multi_leader.server") == "leader");
  CHECK(names("service").empty());
}

}  // namespace netsplit::posts_test
