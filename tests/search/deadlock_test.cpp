// Runs by hand that never come to what their scenario expects, and what is left of them when they are made small.
#include "core/search/deadlock.h"

#include <catch2/catch_test_macros.hpp>

#include "core/search/explore/liveness.h"
#include "tests/search/explore/systems.h"
#include "tests/search/shrunk.h"

namespace netsplit::search::deadlock_test {
namespace {

constexpr const char* kAim = "Everybody Decided";

/// What `netsplit explore --eventually` finds, as commands.
struct Found {
  Scenario scenario;
  std::vector<PlacedCommand> commands;
  Time end{};
  Liveness::Answer answer{};
};

Found found(const std::string& text, const ExploreOptions& options) {
  const World world = taken_over(text);
  const auto aim = std::find_if(world.monitors().begin(), world.monitors().end(),
                                [](const Monitor& m) { return m.deadline() != kForever; });
  REQUIRE(aim != world.monitors().end());
  Liveness liveness(world, options, *aim);
  while (liveness.advance(10'000)) {}
  const auto way = follow(world, options, liveness.path(), ms(10), liveness.round());
  REQUIRE(way);
  Found f{loaded(text), {{Time{}, 0, command::TakeOver{}}}, way->end, liveness.answer()};
  f.commands.insert(f.commands.end(), way->commands.begin(), way->commands.end());
  return f;
}

/// A crash of anybody, with participants that ask again after so long; "0s": never.
Found blocked(int participants, std::string_view resend) {
  ExploreOptions options;
  options.faults.crash = 1;
  if (resend != "0s") options.semantics = Semantics::set;
  return found(two_phase_to_decide(participants, resend), options);
}

std::vector<Broken> deadlocks_of(const Found& f) { return deadlocks(f.scenario, f.commands, f.scenario.until); }

}  // namespace

TEST_CASE("a run by hand ends in a deadlock where nothing but repairs is left, and not before") {
  Found f = blocked(2, "0s");
  REQUIRE(f.answer == Liveness::Answer::dead_end);
  const auto all = deadlocks_of(f);
  REQUIRE(all.size() == 1);
  CHECK(all.front().claim == kAim);
  CHECK(all.front().at == f.end);
  CHECK(all.front().why.find("had neither committed nor aborted, and nothing can happen any more") !=
        std::string::npos);
  CHECK(first_broken(f.scenario, f.commands) == kAim);
  while (f.commands.size() > 1) {
    f.commands.pop_back();
    CHECK(deadlocks_of(f).empty());
  }
}

TEST_CASE("a round that may go on for ever is a deadlock, and a part of it is none") {
  Found f = blocked(2, "500ms");
  REQUIRE(f.answer == Liveness::Answer::lasso);
  const auto all = deadlocks_of(f);
  REQUIRE(all.size() == 1);
  CHECK(all.front().why.find("it may go round like that for ever") != std::string::npos);
  f.commands.pop_back();
  CHECK(deadlocks_of(f).empty());
}

TEST_CASE("what has come to be, or still can when it is handed back, is no deadlock") {
  Found f = blocked(2, "0s");
  f.commands.push_back({f.end + ms(10), f.commands.back().steps, command::HandBack{}});
  CHECK(deadlocks_of(f).empty());
  f.commands = {{Time{}, 0, command::TakeOver{}}};
  CHECK(deadlocks_of(f).empty());
  f.commands.clear();
  CHECK(deadlocks_of(f).empty());
}

TEST_CASE("a way on which something never comes to be is made as small as one that breaks a claim") {
  for (const std::string_view resend : {"0s", "500ms"}) {
    INFO(resend);
    const Found f = blocked(3, resend);
    Shrinker shrinker(f.scenario, f.commands, f.scenario.until, kAim);
    while (!shrinker.advance(10'000)) {}
    REQUIRE(shrinker.best());
    CHECK(shrinker.exhausted());
    const FailingRun& best = *shrinker.best();
    CHECK(best.size.weight() < shrinker.before()->weight());
    // Who decides and who waits for that; and somebody must have crashed, since left alone they would decide.
    CHECK(best.size.nodes == 2);
    CHECK(std::any_of(best.commands.begin(), best.commands.end(),
                      [](const PlacedCommand& c) { return std::holds_alternative<command::Crash>(c.command); }));
    CHECK(first_broken(best.scenario, best.commands) == kAim);
    CHECK(first_broken(best.scenario).empty());
  }
}

}  // namespace netsplit::search::deadlock_test
