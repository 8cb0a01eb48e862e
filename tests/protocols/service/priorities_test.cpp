// The figures are those of "Priority levels" and "Panic threshold" in Envoy's architecture overview.
#include "core/protocols/parts/service/priorities.h"

#include <fmt/format.h>

#include <cmath>
#include <vector>

#include "tests/protocols/service/lab.h"

namespace netsplit::service::priorities_test {

/// The loads, with a "!" for a level in panic.
std::string loads_of(std::vector<PriorityLevel> levels, std::int64_t threshold = 50, std::int64_t factor = 140) {
  share_load(levels, factor, threshold);
  std::string text;
  for (const PriorityLevel& level : levels)
    text += (text.empty() ? "" : " ") + std::to_string(level.load) + (level.panic ? "!" : "");
  return text;
}

/// Of levels with 100 servers each, at the defaults.
std::string loads(std::initializer_list<std::int64_t> healthy) {
  std::vector<PriorityLevel> levels;
  for (const std::int64_t count : healthy) levels.push_back({100, count});
  return loads_of(levels, PriorityPolicy{}.panic_threshold, PriorityPolicy{}.overprovisioning_factor);
}

TEST_CASE("a priority level keeps all load down to 72 % healthy (C7)") { CHECK(loads({72, 100}) == "100 0"); }
TEST_CASE("a priority level that is 71 % healthy passes on 1 % (C7)") { CHECK(loads({71, 100}) == "99 1"); }
TEST_CASE("a priority level that is 50 % healthy passes on 30 % (C7)") { CHECK(loads({50, 100}) == "70 30"); }
TEST_CASE("a priority level that is 25 % healthy passes on 65 % without panic (C7)") {
  CHECK(loads({25, 100}) == "35 65");
}
TEST_CASE("two priority levels that are 25 % healthy both panic (C7)") { CHECK(loads({25, 25}) == "50! 50!"); }
TEST_CASE("of priority levels that are 5 % and 65 % healthy the first panics (C7)") {
  // The page rounds 7.1 and 92.9 to 7 and 93. The source rounds both down, and gives what is left to the first level.
  CHECK(loads({5, 65}) == "8! 92");
}

TEST_CASE("the other rows of Envoy's tables of priority levels (C7)") {
  CHECK(loads({100, 100}) == "100 0");
  CHECK(loads({0, 100}) == "0 100");
  CHECK(loads({72, 72}) == "100 0");
  CHECK(loads({71, 71}) == "99 1");
  CHECK(loads({50, 50}) == "70 30");
  CHECK(loads({71, 71, 100}) == "99 1 0");
  CHECK(loads({25, 25, 100}) == "35 35 30");
  // The page on panic has 50 and 50 here, which neither its formula nor the source gives.
  CHECK(loads({50, 60}) == "70 30");
  // The page on priorities leaves panic aside, and rounds to 36, 36 and 28.
  CHECK(loads_of({{100, 25}, {100, 25}, {100, 20}}, 0) == "37 35 28");
}

TEST_CASE("priority levels at their edges") {
  CHECK(loads({50}) == "100");
  CHECK(loads({49}) == "100!");
  CHECK(loads_of({{4, 2}, {4, 4}}, 50, 100) == "50 50");
  CHECK(loads_of({{4, 2}, {4, 4}}, 50, 200) == "100 0");
  // What rounding leaves goes to the first level that can take any.
  CHECK(loads_of({{9, 0}, {9, 1}, {9, 1}, {9, 1}}, 0) == "0 34 33 33");
  // When all panic, their sizes count, and not their health.
  CHECK(loads_of({{0, 0}, {5, 2}, {10, 0}}) == "0! 34! 66!");
  CHECK(loads_of({{2, 0}, {6, 0}}) == "25! 75!");
  CHECK(loads_of({{2, 0}, {6, 0}}, 0) == "100 0");
  CHECK(loads_of({{0, 0}, {0, 0}}) == "100! 0!");
}

TEST_CASE("each priority level gets as many of the 100 lots as its load says") {
  const std::vector<PriorityLevel> levels{{.load = 0}, {.load = 7}, {.load = 0}, {.load = 93}};
  std::vector<int> lots(levels.size());
  for (std::uint64_t lot = 0; lot < 100; ++lot) ++lots[level_for(levels, lot)];
  CHECK(lots == std::vector{0, 7, 0, 93});
}

constexpr const char* kTwoLevels = R"("priorities": [{"of": "a1..a4"}, {"of": "b1..b4"}])";

/// 500 requests a second go through a balancer to a1..a4 and b1..b4. It notices a change of health within a second.
struct Site {
  World world;
  explicit Site(const std::string& config = kTwoLevels)
      : world(begin(fmt::format(
            R"({{"name": "c", "role": "service.client", "config": {{"servers": "lb", "rate": 500, "keys": 100000}}}},
            {{"name": "lb", "role": "load_balancer", "config": {{"backends": ["a1..a4", "b1..b4"], "timeout": "100ms",
              "check_every": "200ms", "check_timeout": "50ms", {}}}}},
            {{"name": "a1..a4", "role": "service"}}, {{"name": "b1..b4", "role": "service"}})",
            config))) {
    world.run_until(100ms);
  }
  void crash(std::initializer_list<const char*> names) {
    for (const char* name : names) world.apply(command::Crash{world.find(name)});
  }
  const Caller& caller() const { return world.role(world.find("lb")).as<LoadBalancer>()->caller; }
  /// How many calls each server gets in 4 s, once the health checks have caught up.
  std::vector<double> calls() {
    const auto so_far = [&](std::size_t i) {
      const Balancer::Server& s = caller().balancer.servers[i];
      return static_cast<double>(s.answered + s.failed + s.outstanding + s.cancelled);
    };
    world.run_until(world.now() + 1s);
    std::vector<double> counts(8);
    for (std::size_t i = 0; i < counts.size(); ++i) counts[i] = -so_far(i);
    world.run_until(world.now() + 4s);
    for (std::size_t i = 0; i < counts.size(); ++i) counts[i] += so_far(i);
    return counts;
  }
  /// Each server's percentage, within four standard deviations. None means none.
  std::vector<double> expect(const std::vector<double>& percent) {
    std::vector<double> counts = calls();
    double all = 0;
    for (const double count : counts) all += count;
    INFO(fmt::format("{} at {} s", fmt::join(counts, " "), world.now() / 1s));
    REQUIRE(all > 1500);
    for (std::size_t i = 0; i < counts.size(); ++i) {
      const double p = percent[i] / 100;
      CHECK(std::abs(counts[i] - all * p) <= 4 * std::sqrt(all * p * (1 - p)));
    }
    return counts;
  }
};

TEST_CASE("health checks move calls to the next priority level, into panic, and back (C7)") {
  Site site;
  site.crash({"a1"});
  site.expect({0, 33.3, 33.3, 33.3, 0, 0, 0, 0});
  site.crash({"a2"});
  const std::vector<double> counts = site.expect({0, 0, 35, 35, 7.5, 7.5, 7.5, 7.5});
  // Calls to one level don't disturb the turns in the other.
  CHECK(std::abs(counts[2] - counts[3]) <= 1);
  CHECK(std::abs(counts[4] - counts[7]) <= 1);
  site.crash({"a3"});
  site.expect({0, 0, 0, 35, 16.25, 16.25, 16.25, 16.25});
  CHECK(site.caller().balancer.panics == 0);
  site.crash({"b1", "b2", "b3"});
  site.expect(std::vector(8, 12.5));
  CHECK(site.caller().balancer.panics > 1500);
  for (const char* name : {"a1", "a2", "a3"}) site.world.apply(command::Restart{site.world.find(name)});
  site.expect({25, 25, 25, 25, 0, 0, 0, 0});
}

TEST_CASE("every way to balance keeps to the priority levels") {
  for (const char* balance : {"random", "weighted", "least_outstanding", "two_choices", "ring_hash", "maglev"}) {
    INFO(balance);
    Site site(fmt::format(R"({}, "balance": "{}")", kTwoLevels, balance));
    site.crash({"a1", "a2", "a3", "b1"});
    const std::vector<double> n = site.calls();
    CHECK(n[0] + n[1] + n[2] + n[4] == 0);
    CHECK(std::abs(n[3] / (n[3] + n[5] + n[6] + n[7]) - 0.35) < 0.045);
  }
}

TEST_CASE("without panic, calls fail at once when no priority level has a healthy server") {
  Site site(std::string(kTwoLevels) + R"(, "healthy_panic_threshold": 0, "hedge_after": "1ms", "attempts": 2)");
  site.crash({"a1", "a2", "a3", "a4", "b1", "b2", "b3"});
  site.expect({0, 0, 0, 0, 0, 0, 0, 100});
  site.crash({"b4"});
  CHECK(site.calls() == std::vector(8, 0.0));
  CHECK(site.caller().under_way() == 0);
  CHECK(site.caller().failed > 2000);
}

TEST_CASE("a drained server is in no priority level, even in a panic") {
  Site site(R"("priorities": [{}])");
  for (const char* name : {"b1", "b2", "b3", "b4"})
    site.world.apply(command::Tell{site.world.find("lb"), Value::of(Drain{site.world.find(name)})});
  site.crash({"a1", "a2"});
  site.expect({0, 0, 50, 50, 0, 0, 0, 0});
  site.crash({"a3"});
  site.expect({25, 25, 25, 25, 0, 0, 0, 0});
}

TEST_CASE("a client and a step turn to the next priority level when they eject a server") {
  const std::string how = R"("priorities": [{}, {"of": "spare"}], "eject_after": 3)";
  std::string nodes =
      R"({"name": "first", "role": "service", "config": {"errors": 1}}, {"name": "spare", "role": "service"},
      {"name": "c", "role": "service.client", "config": {"rate": 5, "most": 20, )";
  SECTION("a client") { nodes += R"("servers": ["first", "spare"], )" + how + "}}"; }
  SECTION("a step") {
    nodes += R"("servers": "api"}}, {"name": "api", "role": "service", "config": {"steps": [
        {"do": "call", "to": ["first", "spare"], )" +
             how + "}]}}";
  }
  const World world = run(nodes, 20s);
  CHECK(service(world, "first").came == 3);
  CHECK(service(world, "spare").came == 17);
}

TEST_CASE("priority levels that cannot be are refused") {
  const auto error = [](const std::string& config) {
    const auto loaded = load_scenario(R"({"version": 1, "until": "1s", "nodes": [{"name": "s1..s3", "role": "service"},
        {"name": "lb", "role": "load_balancer", "config": {"backends": "s1..s2", )" +
                                          config + "}}]}",
                                      "test");
    const auto* refusal = std::get_if<InputError>(&loaded);
    return refusal ? refusal->line() : "";
  };
  const auto says = [&](const std::string& config, const char* words) {
    INFO(error(config));
    CHECK(error(config).find(words) != std::string::npos);
  };
  CHECK(error(R"("priorities": [{}, {"of": "s2"}])").empty());
  says(R"("priorities": [{}, {"of": "s3"}])", "priorities/1/of");
  says(R"("priorities": [{"of": "s1"}, {"of": "s1"}])", "a second time");
  says(R"("healthy_panic_threshold": 20)", "healthy_panic_threshold");
  says(R"("overprovisioning_factor": 200)", "overprovisioning_factor");
}

}  // namespace netsplit::service::priorities_test
