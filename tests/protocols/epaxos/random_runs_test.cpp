// EPaxos in random runs: it keeps its claims, is linearizable, and finishes all that it has begun.
#include <array>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/kv/kv_client.h"
#include "core/scenario/run.h"
#include "tests/protocols/epaxos/adversary.h"
#include "tests/thorough.h"

namespace netsplit::epaxos::random_runs_test {
namespace {

constexpr std::array<std::uint64_t, 10> kSizes{3, 5, 3, 5, 4, 7, 3, 5, 2, 6};

/// So many servers, and three clients on two keys who stop after 300 ms. On a day with faults servers recover far too soon, lose
/// many messages, crash, and are cut off. At 600 ms all is well again, and one more client does six operations.
std::string random_run(Rng& rng, std::uint64_t n, bool faulty) {
  const std::uint64_t seed = rng.below(1'000'000);
  const std::uint64_t patience = faulty ? 5 + rng.below(30) : 300;
  const std::uint64_t sync = 100 + rng.below(3000);
  std::string faults;
  if (faulty) {
    const std::uint64_t loss = rng.below(40);
    faults = fmt::format(
        R"({{"at": "0s", "do": "degrade", "from": "s1..s{0}", "to": "s1..s{0}", "loss": 0.{1:02}, "duplicate": 0.05, "for": "400ms"}})",
        n, loss);
    for (std::uint64_t i = rng.below(8); i-- > 0;) {
      const std::uint64_t at = rng.below(300);
      const std::uint64_t node = 1 + rng.below(n);
      const std::uint64_t lasts = 1 + rng.below(100);
      const std::uint64_t what = rng.below(4);
      faults += what == 0
                    ? fmt::format(R"(, {{"at": "{}ms", "do": "cut", "name": "cut{}", "from": "s{}", "for": "{}ms"}})",
                                  at, i, node, lasts)
                    : fmt::format(R"(, {{"at": "{}ms", "do": "{}", "node": "s{}", "for": "{}ms"}})", at,
                                  what == 1 ? "pause" : "crash", node, lasts);
    }
  }
  return fmt::format(
      R"({{"version": 1, "seed": {}, "until": "20s", "nodes": [
        {{"name": "s1..s{}", "role": "epaxos.server", "disk": {{"sync": "{}us"}}, "config": {{"recovery_timeout": "{}ms", "fast_wait": "3ms"}}}},
        {{"name": "c1..c3", "role": "kv.client", "config": {{"reads": 0.3, "appends": 0.3, "compare_and_sets": 0.1, "keys": 2,
          "stop": "300ms", "max_operations": 8, "think_time": "3ms", "timeout": "{}ms", "retries": 3, "backoff": "5ms"}}}},
        {{"name": "last", "role": "kv.client", "config": {{"keys": 2, "start": "600ms", "max_operations": 6, "timeout": "2s"}}}}],
        "network": {{"default": {{"latency": {{"exponential": {{"mean": "2ms"}}}}}}}}, "faults": [{}]}})",
      seed, n, sync, patience, faulty ? 50 : 500, faults);
}

/// No claim is broken, every server has executed all that any knows of, they hold the same, and nothing is left to happen.
void check_at_rest(const World& world, std::size_t n) {
  for (const Violation& v : world.violations()) FAIL(v.claim->name << ": " << v.why);
  bool finished = true;
  for (std::size_t i = 0; i < n; ++i) {
    const Server& server = *world.role(node_id(i)).as<Server>();
    finished = finished && server.clients.empty() && server.held.empty() && world.timers(node_id(i)).empty();
    for (const Row& row : server.core.log.rows) finished = finished && row.executed() == row.last();
    const Server& first = *world.role(node_id(0)).as<Server>();
    finished = finished && server.core.last_instances() == first.core.last_instances() && server.store == first.store;
  }
  REQUIRE(finished);
}

void check_runs(bool faulty) {
  std::uint64_t fast = 0;
  std::uint64_t slow = 0;
  std::uint64_t recovered = 0;
  for (std::uint64_t seed = 1; seed <= thorough(1000u, 30u); ++seed) {
    INFO("seed " << seed);
    Rng rng = Rng::stream(seed, "epaxos");
    const auto n = static_cast<std::size_t>(kSizes[static_cast<std::size_t>(seed % kSizes.size())]);
    const Scenario scenario = loaded(random_run(rng, n, faulty));
    checkers::StoreWatch store;
    ScenarioRun run(scenario, {}, scenario.until, &store);
    while (!run.advance(1'000'000)) {}
    while (store.advance(1'000'000, true)) {}
    const World& world = run.world();
    check_at_rest(world, n);
    REQUIRE(store.answer() == checkers::Answer::holds);
    REQUIRE(world.role(world.find("last")).as<kv::Client>()->ok == 6);
    if (!faulty) REQUIRE(run.operations(Outcome::ok) == world.operations());
    for (std::size_t i = 0; i < n; ++i) {
      const Server& server = *world.role(node_id(i)).as<Server>();
      fast += server.core.fast_commits;
      slow += server.core.slow_commits;
      recovered += server.core.recoveries;
    }
  }
  CHECK((fast > 0 && slow > 0));
  CHECK((recovered > 0) == faulty);
}

TEST_CASE("EPaxos answers everybody in random runs without faults", "[property][epaxos]") { check_runs(false); }

TEST_CASE("EPaxos is linearizable in random runs with faults, and finishes what was begun", "[property][epaxos]") {
  check_runs(true);
}

TEST_CASE("recoveries of EPaxos agree in whatever order an adversary lets them meet", "[property][epaxos]") {
  struct Size {
    int n;
    int fast_quorum;
  };
  for (const Size size : {Size{3, 0}, {4, 0}, {5, 0}, {5, 4}, {6, 0}, {7, 0}, {8, 0}, {9, 0}}) {
    const Scenario scenario = loaded(servers_text(size.n, "", size.fast_quorum));
    for (std::uint64_t seed = 1; seed <= thorough(size.n <= 5 ? 400u : 100u, 5u); ++seed) {
      INFO(size.n << " servers, fast quorum " << size.fast_quorum << ", seed " << seed);
      Rng rng = Rng::stream(seed, "adversary");
      ByHand t(scenario);
      misbehave(t, rng);
      t.world.apply(command::HandBack{});
      t.world.run_until(1min);
      check_at_rest(t.world, static_cast<std::size_t>(size.n));
    }
  }
}

}  // namespace
}  // namespace netsplit::epaxos::random_runs_test
