// Clusters in random runs: what the settings promise is kept, and afterwards all is well again.
#include "tests/protocols/kafka/random_runs.h"

#include "core/protocols/kafka/broker.h"
#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/clients/producer.h"
#include "tests/protocols/judged.h"
#include "tests/protocols/kafka/lab.h"
#include "tests/thorough.h"

namespace netsplit::kafka::random_runs_test {
namespace {

using lab::role;

void check_none_broken(const std::vector<Violation>& violations) {
  for (const Violation& v : violations) FAIL_CHECK(v.claim->name << ": " << v.why);
}

void check_safe_runs(std::uint64_t first, std::uint64_t last) {
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    Rng rng = Rng::stream(seed, "kafka");
    const std::string text = random_runs::safe_run(rng);
    INFO("seed " << seed << ": " << text);
    const Scenario scenario = lab::scenario_of(text);
    const World world = lab::after(scenario.until, World(scenario.spec));
    check_none_broken(world.violations());
    const auto& producer = role<Producer>(world, "p");
    CHECK(producer.client.acknowledged == producer.made);
    CHECK(role<Consumer>(world, "c").processed == producer.made);
    const Image& image = role<Broker>(world, "b1").image();
    REQUIRE(image.partitions.size() == 2);
    for (PartitionId id = 0; id < 2; ++id) {
      const PartitionState& state = image.partitions[id];
      REQUIRE(state.leader != kNobody);
      CHECK(state.replicas.size() == 3);
      CHECK(state.isr.size() == 3);
      for (const NodeId replica : state.replicas)
        CHECK(world.role(replica).as<Broker>()->disk.logs[id].batches ==
              world.role(state.leader).as<Broker>()->disk.logs[id].batches);
    }
  }
}

TEST_CASE("Kafka with safe settings delivers each record once and in order in random runs", "[property][kafka]") {
  check_safe_runs(1, thorough(200u, 10u));
}

TEST_CASE("Kafka with safe settings does so in many more random runs", "[.][soak]") { check_safe_runs(201, 2000); }

TEST_CASE("the runs that catch Kafka's mutations break nothing without them", "[property][kafka]") {
  for (std::uint64_t seed = 1; seed <= thorough(100u, 5u); ++seed) {
    INFO("seed " << seed);
    Rng rng = Rng::stream(seed, "kafka");
    check_none_broken(judged(random_runs::hectic_run(rng, "", false)).violations);
    CHECK_FALSE(judged(random_runs::hectic_run(rng, "", true)).breaks(kReplicasMatch.name));
    if (seed % 5 == 0) check_none_broken(judged(random_runs::transactional_run(rng, "")).violations);
  }
}

}  // namespace
}  // namespace netsplit::kafka::random_runs_test
