// Every diagram with no options, on runs that it was not made for, under faults that nobody has planned.
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_vector.hpp>
#include <cmath>
#include <string>
#include <vector>

#include "core/scenario/teaching/default_diagram.h"
#include "tests/runnable.h"
#include "tests/sample.h"
#include "tests/web/views/diagram/easel.h"

namespace netsplit::any_run_test {
namespace {

constexpr std::uint64_t kMostEvents = 4000;
constexpr ReplayLags kNoReplay{0, 0};
constexpr Point kSizes[] = {{130, 40}, Easel::kPhone, Easel::kEmbed, {900, 700}};

Command random_fault(Rng& rng, const World& world) {
  const NodeId node = node_id(static_cast<std::size_t>(rng.below(world.nodes())));
  const NodeId other = node_id(static_cast<std::size_t>(rng.below(world.nodes())));
  switch (rng.below(6)) {
    case 0: return command::Crash{node};
    case 1: return command::Restart{node};
    case 2: return command::Pause{node};
    case 3: return command::Remove{node};
    case 4: return command::Create{node};
    default: return command::Cut{"cut", {node}, {other}, false};
  }
}

/// Goes on by so many events, with a fault now and then. Returns the moments that it has passed.
std::vector<Time> play_with_faults(Timeline& timeline, Rng& rng, Time until) {
  constexpr int kStops = 4;
  std::vector<Time> moments{Time{}};
  for (int stop = 1; stop <= kStops; ++stop) {
    timeline.seek(until * stop / kStops, kMostEvents / kStops);
    moments.push_back(timeline.world().now());
    if (stop < kStops) timeline.act(random_fault(rng, timeline.world()));
  }
  return moments;
}

void check_marks(const diagram::Meaning& meaning) {
  for (const diagram::Meaning::Mark& mark : meaning.marks)
    if (mark.words.empty() || !std::isfinite(mark.box.size().x + mark.box.size().y))
      FAIL_CHECK("the mark '" << mark.words << "'");
}

}  // namespace

TEST_CASE("every diagram draws any run under random faults, at any size and in any order of moments") {
  Easel easel;
  if (GENERATE(false, true)) easel.lags = kNoReplay;
  for (const EmbeddedScenario& embedded : sample_of(runnable_scenarios(), 6, 120)) {
    const Scenario scenario = std::get<Scenario>(load_scenario(embedded.text, embedded.name));
    if (scenario.spec.hosts.empty()) continue;
    for (std::size_t kind = 0; kind < std::size(kDiagramKinds); ++kind) {
      INFO(embedded.name << " as " << kDiagramKinds[kind]);
      Rng rng{fnv1a(embedded.name) + kind};
      easel.open(scenario, static_cast<DiagramKind>(kind));
      const std::vector<Time> moments = play_with_faults(easel.timeline(), rng, scenario.until);
      for (const Point size : kSizes)
        check_marks(easel.draw(moments[static_cast<std::size_t>(rng.below(moments.size()))], size, ms(200)));
      const diagram::Meaning& last = easel.draw(moments.back());
      CHECK(last.texts.size() + last.marks.size() > 0);
    }
  }
}

TEST_CASE("beyond the reach of the replay, a diagram draws the same present", "[full]") {
  struct Case {
    const char* scenario;
    DiagramKind kind;
    Time at;
    const char* part;
  };
  const Case c = GENERATE(Case{"kafka/where_does_it_go", DiagramKind::log, ms(8000), "Entry "},
                          Case{"kubernetes/yaml_to_pod", DiagramKind::boxes, ms(25'000), "pod"},
                          Case{"databases/pool_ran_dry", DiagramKind::queue, ms(5000), "connections: "});
  INFO(c.scenario);
  Easel easel;
  const auto marks_with = [&](ReplayLags lags) {
    easel.lags = lags;
    easel.open(Easel::load(c.scenario), picture_of(c.kind, false));  // A chart beside it would need the replay.
    easel.draw(c.at, {900, 700});
    std::vector<std::string> words;
    for (const diagram::Meaning::Mark& mark : easel.marks(c.part)) words.push_back(mark.words);
    return words;
  };
  const std::vector<std::string> replayed = marks_with({});
  REQUIRE_FALSE(replayed.empty());
  CHECK_THAT(marks_with(kNoReplay), Catch::Matchers::Contains(replayed));
  CHECK(easel.said().find("this moment alone") != std::string::npos);
}

TEST_CASE("a flood of messages ends the replay, and the diagram says so") {
  Easel easel;
  const DiagramKind kind = GENERATE(DiagramKind::log, DiagramKind::timeline);
  easel.open(std::get<Scenario>(load_scenario(R"({"version": 1, "network": {"default": {"latency": "1s"}},
      "nodes": [{"name": "s1..s80", "role": "raft.server"}]})",
                                              "flood")),
             kind);
  easel.draw(ms(400), {900, 700});
  REQUIRE(easel.timeline().world().packets_in_flight() > 5000);
  CHECK(easel.said().find(kind == DiagramKind::log ? "this moment alone" : "too many messages") != std::string::npos);
}

}  // namespace netsplit::any_run_test
