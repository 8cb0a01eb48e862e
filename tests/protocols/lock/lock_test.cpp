// A lock that is a lease, and a page that is written under it: what crashes, pauses and clocks that jump do to it, with a fence and
// without.
#include "core/protocols/catalog.h"
#include "core/protocols/lock/claims.h"
#include "tests/checkers/audits/fencing.h"
#include "tests/protocols/clocks/lab.h"
#include "tests/protocols/lock/random_runs.h"
#include "tests/thorough.h"

namespace netsplit::lock::lock_test {
namespace {

using checkers::FencingEvent;
using clocks::breaks;
using clocks::role;

struct Seen {
  World world;
  std::vector<FencingEvent> events;  ///< grants, and writes that were taken
};

/// Plays it event by event, and writes down what happened to the lock and to the page.
Seen watched(const std::string& text) {
  const auto loaded = load_scenario(text, "test");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  Seen seen{World(scenario.spec), {}};
  std::uint64_t granted = 0;
  std::uint64_t written = 0;
  std::uint32_t syncs = 0;
  std::map<std::uint64_t, std::string> holders;
  while (seen.world.now() < scenario.until && seen.world.step()) {
    const Server::Lease& lease = role<Server>(seen.world, "lock").lease;
    if (lease.granted && std::exchange(granted, lease.token) != lease.token) {
      holders[lease.token] = seen.world.host(lease.holder).name;
      seen.events.push_back({FencingEvent::Kind::granted, seen.world.now(), "lock", holders[lease.token], lease.token});
    }
    // A crash may take the page back to an older write. That is none.
    const auto& store = role<Store>(seen.world, "page");
    const StoreDisk& page = store.disk;
    const bool crashed = std::exchange(syncs, store.syncs) > store.syncs;
    if (std::exchange(written, page.written) != page.written && !crashed)
      seen.events.push_back(
          {FencingEvent::Kind::accepted, seen.world.now(), "lock", holders[page.written], page.written});
  }
  return seen;
}

TEST_CASE("with a fence no line is lost, whatever crashes or stands still, and without one some are", "[property]") {
  std::uint64_t lines = 0;
  std::uint64_t turned_away = 0;
  int two_holders = 0;
  int lost_without = 0;
  for (std::uint64_t seed = 1; seed <= thorough(100u, 15u); ++seed) {
    INFO("seed " << seed);
    Rng rng = Rng::stream(seed, "locks");
    std::string text = random_run(rng, "", true);
    const Seen fenced = watched(text);
    CHECK_FALSE(breaks(fenced.world, kNoLineLost));
    CHECK_FALSE(breaks(fenced.world, kEachTokenOnce));
    CHECK(checkers::check_tokens_accepted(fenced.events).answer() != checkers::Answer::broken);
    CHECK(checkers::check_tokens_granted(fenced.events).answer() != checkers::Answer::broken);
    lines += role<Store>(fenced.world, "page").disk.text.lines();
    turned_away += role<Store>(fenced.world, "page").refused;
    two_holders += breaks(fenced.world, kOneHolder) ? 1 : 0;
    text.replace(text.find(R"("role": "lock.store")"), 20, R"("role": "lock.store", "config": {"fencing": false})");
    lost_without += breaks(watched(text).world, kNoLineLost) ? 1 : 0;
  }
  CHECK(lines > thorough(1000u, 100u));
  CHECK(turned_away > 0);
  CHECK(two_holders > 0);  // a lease can't help it
  CHECK(lost_without > 0);
}

TEST_CASE("nobody writes under a lock that somebody else has while no client stands still", "[property]") {
  for (std::uint64_t seed = 1; seed <= thorough(100u, 15u); ++seed) {
    INFO("seed " << seed);
    Rng rng = Rng::stream(seed, "locks without pauses");
    const World world = clocks::played(load_scenario(random_run(rng, "", false), "random"));
    for (const Violation& v : world.violations()) FAIL_CHECK(v.claim->name << ": " << v.why);
  }
}

TEST_CASE("each mistake of a lock server and of a store is caught in one of some random runs", "[property]") {
  for (const char* name : {"lock.server", "lock.store"})
    for (const MutationEntry& mutation : find_role(name)->mutations) {
      INFO(mutation.name);
      bool caught = false;
      for (std::uint64_t seed = 1; seed <= 200 && !caught; ++seed) {
        const auto broken = [&](std::string_view with) {
          Rng rng = Rng::stream(seed, "lock mistakes");
          const World world = clocks::played(load_scenario(random_run(rng, with), "random"));
          const auto& all = world.violations();
          return std::any_of(all.begin(), all.end(),
                             [&](const Violation& v) { return v.claim->name == mutation.caught_by; });
        };
        caught = broken(mutation.name) && !broken("");
      }
      CHECK(caught);
    }
}

/// Two clients, a lease of a second, and something that happens to the lock server.
World two_clients(const char* server, const char* fault) {
  return clocks::lab(
      fmt::format(
          R"({{"name": "lock", "role": "lock.server", "config": {{{}}}}}, {{"name": "page", "role": "lock.store"}},
        {{"name": "c1..c2", "role": "lock.client", "config": {{"lock": "lock", "store": "page", "thinking": "800ms", "pause": "10ms"}}}})",
          server),
      R"("default": {"latency": "5ms"})", 10s, fault);
}

TEST_CASE("a clock that jumps ends a lease early, and one that never does doesn't") {
  const char* jump = R"({"at": "3s", "every": "1100ms", "times": 5, "do": "step_clock", "node": "lock", "by": "5s"})";
  const World wall = two_clients(R"("clock": "wall")", jump);
  CHECK(breaks(wall, kOneHolder));
  CHECK_FALSE(breaks(wall, kNoLineLost));
  CHECK(two_clients(R"("clock": "monotonic")", jump).violations().empty());
}

TEST_CASE("a client that crashes keeps the lock until its lease is over, and longer where that is asked for") {
  const char* crash = R"({"at": "500ms", "do": "crash", "node": ["c1", "c2"], "for": "10ms"})";
  const World world = two_clients("", crash);
  CHECK(role<Server>(world, "lock").expired == 1);
  CHECK(role<Store>(world, "page").disk.text.lines() >= 9);
  CHECK(role<Store>(two_clients(R"("lock_delay": "60s")", crash), "page").disk.text.lines() == 0);
}

/// Comes to the page with two numbers: reads with the higher one, and then writes with the lower.
struct Late {
  struct Config {
    void options(Options&) {}
    bool operator==(const Config&) const = default;
  };
  Config config;
  Time refused_at{};

  void start(Outbox& out) {
    out.send(node_id(0), Read{2});
    out.send(node_id(0), Write{1, {}});
  }
  bool receive(NodeId, const Value& message, Outbox& out) {
    if (message.as<Refused>()) refused_at = out.elapsed();
    return true;
  }
  void timeout(Timer, Outbox&) {}
  void describe(Describer&) const {}
  bool operator==(const Late&) const = default;
};

TEST_CASE("nobody is turned away for a token that is not on the disk yet") {
  WorldSpec spec;
  for (const char* name : {"page", "late"}) spec.hosts.emplace_back().name = name;
  spec.hosts[0].sync_time = Distribution::constant(ms(100));
  spec.roles = {Role::of(Store{}), Role::of(Late{})};
  World world(std::move(spec));
  world.run_until(1s);
  CHECK(role<Late>(world, "late").refused_at == 200ms);  // with the write after the one that is under way
}

TEST_CASE("a client without a lock server or a store is refused with the place") {
  const auto problem = [](const char* config) {
    const auto loaded = load_scenario(
        fmt::format(
            R"({{"version": 1, "nodes": [{{"name": "page", "role": "lock.store"}}, {{"name": "c", "role": "lock.client", "config": {{{}}}}}]}})",
            config),
        "test");
    const auto* error = std::get_if<InputError>(&loaded);
    return error ? error->line() : std::string();
  };
  CHECK(problem(R"("store": "page")").find("/nodes/1/config/lock: found nobody, expected a lock.server") !=
        std::string::npos);
  CHECK(problem(R"("lock": "page", "store": "page")").find("found page, expected a lock.server") != std::string::npos);
}

}  // namespace
}  // namespace netsplit::lock::lock_test
