#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <vector>

#include "tests/protocols/raft/cluster.h"
#include "tests/thorough.h"

// Figure 16 of the Raft paper (section 9.3): how long a cluster of five is without a leader after a crash, by how much
// randomness the election timeouts have. As there, the heartbeat interval is half of the shortest timeout and the leader
// crashes at a random moment of it. The paper's broadcast of about 15 ms is mostly the voters' disk writes, which come
// after each vote is decided and so delay all candidates alike; here a message takes 1.5 to 3.5 ms and disks take no time.
// All logs are equally long.
namespace netsplit::raft::paper_figures_test {
namespace {

const std::uint64_t kTrials = thorough(1000, 100);
constexpr Duration kGiveUp = std::chrono::seconds(10);

WorldSpec trial_spec(std::uint64_t seed, Duration longest) {
  Cluster c;
  c.seed = seed;
  c.latency = Distribution::uniform(us(1500), us(3500));
  c.sync_time = {};
  c.config.prevote = c.config.check_quorum = false;
  c.config.election_timeout_max = longest;
  c.config.heartbeat = ms(75);
  WorldSpec spec = c.spec();
  // The first leader is made, not found: without randomness there might never be one.
  Server first = *spec.roles[0].as<Server>();
  first.config.election_timeout_min = first.config.election_timeout_max = ms(50);
  spec.roles[0] = Role::of(first);
  return spec;
}

Duration downtime(std::uint64_t seed, Duration longest) {
  World world(trial_spec(seed, longest));
  const NodeId first = node_id(0);
  world.run_until(ms(500));
  const std::uint64_t round = server(world, 0).core.round;
  while (server(world, 0).core.round == round) world.step();
  Rng rng = Rng::stream(seed, "crash");
  world.run_until(world.now() + rng.between({}, ms(75)));
  const Time crash = world.now();
  world.apply(command::Crash{first, false});
  while (leader_of(world) == kNobody && world.now() < crash + kGiveUp) world.step();
  return world.now() - crash;
}

std::vector<Duration> downtimes(Duration longest, std::uint64_t trials) {
  std::vector<Duration> result;
  for (std::uint64_t seed = 1; seed <= trials; ++seed) result.push_back(downtime(seed, longest));
  std::sort(result.begin(), result.end());
  return result;
}

}  // namespace

TEST_CASE("without randomness in its timeouts a cluster finds no leader for ten seconds", "[raft][paper]") {
  const auto times = downtimes(ms(150), kTrials / 20);
  // Here the latencies are random, so a lucky trial may end earlier.
  CHECK(times[times.size() / 2] >= kGiveUp);
}

TEST_CASE("five milliseconds of randomness bring the median downtime to about 287 ms", "[raft][paper]") {
  const auto times = downtimes(ms(155), kTrials);
  const Duration median = times[times.size() / 2];
  INFO("median " << median.count() / 1'000'000 << " ms");
  CHECK(median > ms(287 * 4 / 5));
  CHECK(median < ms(287 * 6 / 5));
}

TEST_CASE("fifty milliseconds of randomness keep the worst of 1000 trials near 513 ms", "[raft][paper]") {
  const auto times = downtimes(ms(200), kTrials);
  INFO("worst " << times.back().count() / 1'000'000 << " ms");
  CHECK(times.back() > ms(513 / 2));
  CHECK(times.back() < ms(513 * 3 / 2));
  CHECK(times[times.size() / 2] < ms(200));
}

TEST_CASE("more randomness costs more time when nothing goes wrong", "[raft][paper]") {
  const auto narrow = downtimes(ms(200), kTrials / 5);
  const auto wide = downtimes(ms(300), kTrials / 5);
  CHECK(narrow[narrow.size() / 2] < wide[wide.size() / 2]);
}

}  // namespace netsplit::raft::paper_figures_test
