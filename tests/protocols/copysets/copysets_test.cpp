// Where chunks lie, and how often a power cut loses some: what is measured in simulated clusters, held to the formula of the paper
// about copysets and to the figures that it gives.
#include <cmath>
#include <set>

#include "core/protocols/copysets/cluster.h"
#include "tests/protocols/clocks/lab.h"
#include "tests/protocols/copysets/random_runs.h"
#include "tests/protocols/service/measured.h"
#include "tests/thorough.h"

namespace netsplit::copysets::copysets_test {
namespace {

Cluster played(const std::string& config) {
  const World world = clocks::lab(
      fmt::format(R"({{"name": "c", "role": "chunks.cluster", "config": {{"every": "10ms", {}}}}})", config), "",
      3500s);
  CHECK(world.violations().empty());
  return clocks::role<Cluster>(world, "c");
}

/// How likely it is that these machines, drawn from all, are those of one certain set.
double chance_of_a_set(double machines, double failing, int copies) {
  double chance = 1;
  for (int i = 0; i < copies; ++i) chance *= (failing - i) / (machines - i);
  return chance;
}
/// And that at least one of so many sets is among them.
double chance_of_loss(double sets, double machines, double failing, int copies) {
  return 1 - std::exp(sets * std::log1p(-chance_of_a_set(machines, failing, copies)));
}

/// Within four standard deviations of what is expected.
void expect(std::uint64_t hits, std::uint64_t of, double chance) {
  const double expected = chance * static_cast<double>(of);
  INFO(hits << " of " << of << ", expected " << expected);
  CHECK(std::abs(static_cast<double>(hits) - expected) <= 4 * std::sqrt(expected * (1 - chance)) + 0.5);
}

TEST_CASE("the formula gives what is published: 99.99 %, 0.15 % and 0.78 %", "[copysets]") {
  CHECK(chance_of_loss(5000.0 * 8000 / 3, 5000, 50, 3) > 0.9999);
  CHECK(std::abs(chance_of_loss(5000 / 3, 5000, 50, 3) - 0.0015) < 0.0001);
  CHECK(std::abs(chance_of_loss(5 * (5000 / 3), 5000, 50, 3) - 0.0078) < 0.0001);
}

TEST_CASE("5000 machines of which 1 % fail lose data as often as the formula says", "[copysets]") {
  long_pass_only("a figure of many power cuts");
  const Cluster by_lot = played(R"("outages": 20)");
  CHECK(by_lot.with_loss == 20);
  const Cluster sets = played(R"("placing": "copysets", "outages": 50000)");
  expect(sets.with_loss, 50'000, chance_of_loss(5000 / 3, 5000, 50, 3));
  const Cluster wide = played(R"("placing": "copysets", "scatter_width": 10, "outages": 10000)");
  expect(wide.with_loss, 10'000, chance_of_loss(5 * (5000 / 3), 5000, 50, 3));
}

TEST_CASE("the lesson about three machines of 5000 says what its run measures", "[copysets]") {
  const service::Measured measured("sharding/three_of_five_thousand");
  CHECK(measured["cuts with loss, by lot"] == 30);
  CHECK(measured["cuts with loss, copysets"] == 14);
  CHECK(measured["cuts with loss, wider copysets"] == 72);
}

TEST_CASE("smaller clusters lose data as often as the formula says, with any number of copies", "[copysets]") {
  for (const int copies : {2, 3, 4}) {
    INFO(copies << " copies");
    const std::string config = fmt::format(R"("machines": 200, "chunks": 60, "failing": 0.05, "copies": {})", copies);
    const Cluster by_lot = played(config + R"(, "outages": 2000)");
    expect(by_lot.with_loss, 2000, chance_of_loss(200.0 * (60 / copies), 200, 10, copies));
    const Cluster sets = played(config + R"(, "placing": "copysets", "scatter_width": 1, "outages": 2000)");
    expect(sets.with_loss, 2000, chance_of_loss(200 / copies, 200, 10, copies));
  }
}

TEST_CASE("each machine is in one set of each deal, and shares chunks with as many others as asked for", "[copysets]") {
  const Cluster cluster = played(R"("machines": 100, "placing": "copysets", "scatter_width": 10, "outages": 0)");
  REQUIRE(cluster.placement.set_of.size() == 5);
  std::vector<std::set<Machine>> others(100);
  for (std::size_t deal = 0; deal < 5; ++deal) {
    std::size_t dealt = 0;
    for (Machine set = 0; set < 33; ++set) {
      const Copies copies = cluster.placement.members_of(deal, set);
      REQUIRE(copies.count == 3);
      dealt += copies.count;
      for (std::uint32_t i = 0; i < 3; ++i)
        for (std::uint32_t j = 0; j < 3; ++j)
          if (i != j) others[copies.machines[i]].insert(copies.machines[j]);
    }
    CHECK(dealt == 99);
  }
  for (const std::set<Machine>& of_one : others) CHECK((of_one.size() >= 6 && of_one.size() <= 10));
}

TEST_CASE("three machines lose data when they are all that have it, and else they don't", "[copysets]") {
  for (const char* placing : {"by_lot", "copysets"}) {
    INFO(placing);
    const auto after = [&](const Fail& fail) {
      World world = clocks::lab(
          fmt::format(R"({{"name": "c", "role": "chunks.cluster", "config": {{"outages": 0, "placing": "{}"}}}})",
                      placing),
          "", 1s);
      world.apply(command::Tell{node_id(0), Value::of(fail)});
      world.run_until(2s);
      return clocks::role<Cluster>(world, "c");
    };
    const Cluster cluster = after({0, 0, 0});
    CHECK(cluster.last.chunks == 0);
    const bool sets = !cluster.placement.set_of.empty();
    const Copies copies = sets ? cluster.placement.members_of(0, 7) : cluster.placement.copies_of(7, 7);
    const Cluster lost = after({copies.machines[0], copies.machines[1], copies.machines[2]});
    CHECK(lost.last.chunks == (sets ? 8000 : 1));
    CHECK(after({copies.machines[0], copies.machines[1], copies.machines[1]}).last.chunks == 0);
  }
}

TEST_CASE("two copies on one machine are seen where data is lost", "[copysets]") {
  bool caught = false;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const auto broken = [&](std::string_view mutation) {
      Rng rng = Rng::stream(seed, "copysets");
      return clocks::breaks(clocks::played(load_scenario(random_run(rng, mutation), "random")), kCopiesApart);
    };
    CHECK_FALSE(broken(""));
    caught = caught || broken("any_machine");
  }
  CHECK(caught);
}

}  // namespace
}  // namespace netsplit::copysets::copysets_test
