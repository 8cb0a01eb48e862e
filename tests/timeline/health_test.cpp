#include "core/timeline/health.h"

#include <catch2/catch_test_macros.hpp>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "core/search/trial.h"
#include "core/timeline/client_health.h"
#include "core/timeline/health_report.h"
#include "core/timeline/timeline.h"
#include "scenarios_embedded.h"
#include "tests/thorough.h"

namespace netsplit::health_test {
namespace {

using namespace std::chrono_literals;

Scenario scenario_of(const std::string& fields) {
  return std::get<Scenario>(load_scenario(R"({"version": 1, "seed": 3, )" + fields + "}", "health"));
}

RunHealth health_of(const Scenario& scenario, const std::vector<PlacedCommand>& commands = {}) {
  search::Trial trial(scenario, commands, scenario.until);
  while (!trial.advance(10'000)) {}
  return trial.health();
}

struct Answer {
  Duration latency = 10ms;
  Outcome outcome = Outcome::ok;
};

/// The health of one client that sends ten requests a second for 200 s, and gets these answers.
RunHealth health_with(const std::function<Answer(Time, int)>& answer, const ExpectedGaps& expected = {}) {
  const Scenario scenario = scenario_of(
      R"("until": "200s", "nodes": [{"name": "s", "role": "raft.server"}, {"name": "c", "role": "kv.client"}])");
  const HealthLimits limits(scenario.until);
  RequestLog log(scenario.spec.hosts, limits);
  std::multimap<Time, std::pair<OpId, Outcome>> ends;
  for (int i = 0; i <= 2000; ++i) {
    const Time now = i * 100ms;
    for (; !ends.empty() && ends.begin()->first <= now; ends.erase(ends.begin()))
      log.completed(ends.begin()->second.first, ends.begin()->first, ends.begin()->second.second);
    log.take({.time = now, .value = static_cast<OpId>(i), .node = node_id(1), .kind = RecordKind::invoked});
    const Answer a = answer(now, i);
    ends.insert({now + a.latency, {static_cast<OpId>(i), a.outcome}});
  }
  RunHealth health{.status = HealthStatus::healthy, .at = scenario.until};
  add_client_health(log, scenario.spec.hosts, limits, expected, true, health);
  return health;
}

Answer failing_if(bool fails) { return {.outcome = fails ? Outcome::fail : Outcome::ok}; }

const std::string kStore = R"("until": "60s",
    "nodes": [{"name": "db1..db3", "role": "raft.server"}, {"name": "c1..c3", "role": "kv.client"}])";

}  // namespace

TEST_CASE("A third of the requests lost for 50 s is a finding, although it has ended", "[health]") {
  const RunHealth health = health_with([](Time at, int i) { return failing_if(at >= 60s && at < 110s && i % 3 == 0); });
  CHECK(health.status == HealthStatus::degraded);
  REQUIRE(health.periods.size() == 1);
  const HealthPeriod& period = health.periods.front();
  CHECK(period.from == 60s);
  CHECK(period.to == 109'800ms);
  CHECK_FALSE(period.ongoing);
  CHECK(period.failed == 167);
  CHECK(health.clients.front().failed == 167);
  CHECK(health_line(health).starts_with("degraded: c: 167 of 500 requests failed (33 %), from 1 min 0 s"));
}

TEST_CASE("a few single failures far apart are listed, and are no alarm") {
  const auto failing_one_in = [](int n) {
    return health_with([n](Time, int i) { return Answer{.outcome = i % n == 10 ? Outcome::fail : Outcome::ok}; });
  };
  CHECK(failing_one_in(100).status == HealthStatus::degraded);
  const RunHealth backing_off = health_with([](Time, int i) {
    const bool fails = i == 10 || i == 110 || i == 410 || i == 1010 || i == 1910;
    return Answer{.outcome = fails ? Outcome::fail : Outcome::ok};
  });
  CHECK(backing_off.status == HealthStatus::healthy);
  CHECK(backing_off.periods.size() == 1);
}

TEST_CASE("A short outage is reported with its length, and a long one is an alarm", "[health]") {
  const auto out_for = [](Duration length, const ExpectedGaps& expected = {}) {
    return health_with([=](Time at, int) { return failing_if(at >= 60s && at < 60s + length); }, expected);
  };
  const RunHealth brief = out_for(2s);
  CHECK(brief.status == HealthStatus::healthy);
  REQUIRE(brief.periods.size() == 1);
  CHECK(brief.periods.front().length() == 1910ms);
  CHECK(brief.bad_for() == Duration{});
  const RunHealth outage = out_for(8s);
  CHECK(outage.status == HealthStatus::down);
  CHECK(outage.periods.size() == 1);
  CHECK(outage.bad_for() == 7910ms);
  const std::vector<checkers::Gap> start{{60s, 67s}};
  CHECK(out_for(8s, {start, start}).status == HealthStatus::healthy);
  CHECK(out_for(20s, {start, start}).status == HealthStatus::down);
}

TEST_CASE("A failover excuses requests that wait, but not requests that fail", "[health]") {
  const ExpectedGaps failover{.all = {checkers::Gap{60s, 69s}}};
  const auto during = [](Time at) { return at >= 60s && at < 69s; };
  const auto waiting = [&](Time at, int) {
    return during(at) ? Answer{69s - at, at == 60s ? Outcome::fail : Outcome::ok} : Answer{};
  };
  CHECK(health_with(waiting).status == HealthStatus::down);
  CHECK(health_with(waiting, failover).status == HealthStatus::healthy);
  CHECK(health_with([&](Time at, int) { return failing_if(during(at)); }, failover).status == HealthStatus::down);
  CHECK(health_with([&](Time at, int i) { return failing_if(during(at) && i % 3 == 0); }, failover).status ==
        HealthStatus::degraded);
}

TEST_CASE("A failover does not excuse requests that wait much longer than it lasts", "[health]") {
  const ExpectedGaps failover{.all = {checkers::Gap{60s, 69s}}};
  const auto has_long_tail = [&](Duration tail) {
    const RunHealth health = health_with([=](Time, int i) { return Answer{i % 50 == 7 ? tail : 10ms}; }, failover);
    return health_line(health).find("one request in a hundred") != std::string::npos;
  };
  CHECK_FALSE(has_long_tail(12s));
  CHECK(has_long_tail(16s));
}

TEST_CASE("Harm that makes no long period still adds up to an alarm", "[health]") {
  CHECK(health_with([](Time at, int) { return failing_if(at % 20s >= 10s && at % 20s < 13s); }).is_bad());
  CHECK(health_with([](Time, int i) { return failing_if(i % 25 == 7); }).is_bad());
  CHECK(health_with([](Time, int i) { return Answer{.latency = i % 50 == 7 ? 6000ms : 10ms}; }).is_bad());
  CHECK_FALSE(health_with([](Time, int i) { return failing_if(i % 400 == 7); }).is_bad());
}

TEST_CASE("A low rate of errors before or after an outage is a period of its own", "[health]") {
  for (const Duration timeout : {10ms, 30'000ms}) {
    const RunHealth health = health_with([=](Time at, int i) {
      return (at >= 25s && at < 125s) || i % 20 == 7 ? Answer{timeout, Outcome::unknown} : Answer{};
    });
    INFO(health_report(health));
    REQUIRE(health.periods.size() == 3);
    CHECK(health.worst() == &health.periods[1]);
    CHECK(health.periods[1].kind == HealthPeriod::kOutage);
    CHECK(health.periods[1].from > 24s);
    for (const HealthPeriod& errors : {health.periods[0], health.periods[2]}) {
      CHECK(errors.severity == Severity::degraded);
      CHECK(100 * errors.failed / errors.requests == 5);
    }
  }
}

TEST_CASE("The time between two outages, in which all were served, belongs to no period", "[health]") {
  const RunHealth health =
      health_with([](Time at, int) { return failing_if((at >= 20s && at < 22s) || (at >= 23s && at < 29s)); });
  INFO(health_report(health));
  CHECK(health.status == HealthStatus::down);
  for (const HealthPeriod& period : health.periods) CHECK((period.to < 22'500ms || period.from > 22'500ms));
}

TEST_CASE("An outage of a client that seldom asks is over when it is served again", "[health]") {
  const RunHealth health = health_of(scenario_of(R"("until": "50s", "nodes": [{"name": "db", "role": "raft.server"},
      {"name": "c1", "role": "kv.client", "config": {"servers": ["db"], "think_time": "500ms"}}],
      "faults": [{"at": "10s", "do": "crash", "node": "db", "for": "32s"}])"));
  INFO(health_report(health));
  REQUIRE_FALSE(health.periods.empty());
  for (const HealthPeriod& period : health.periods) CHECK_FALSE(period.ongoing);
}

TEST_CASE("A missed objective about the service is bad health, and one about a field is not", "[health]") {
  const auto with_objective = [](const std::string& objective) {
    return health_of(scenario_of(R"("until": "10s", "nodes": [{"name": "api", "role": "service"},
        {"name": "users", "role": "service.client", "config": {"servers": "api"}}],
        "expect": {"objectives": [{"name": "Quick", )" +
                                 objective + "}]}"));
  };
  CHECK(health_line(with_objective(R"("latency": {"share": 0.99}, "at_most": "5ms")"))
            .starts_with("degraded: the objective \"Quick\" is missed (99 % of the operations"));
  CHECK(with_objective(R"("gap": {}, "at_most": "5ms")").status == HealthStatus::degraded);
  CHECK(with_objective(R"("latency": {"share": 0.99}, "at_most": "1s")").status == HealthStatus::healthy);
  CHECK(with_objective(R"("field": {"name": "ok", "node": "users"}, "at_most": 0)").status == HealthStatus::healthy);
}

TEST_CASE("Requests that succeed but take far longer than usual are a degradation", "[health]") {
  const RunHealth health =
      health_with([](Time at, int) { return Answer{.latency = at >= 60s && at < 90s ? 900ms : 10ms}; });
  CHECK(health.status == HealthStatus::degraded);
  REQUIRE(health.worst());
  CHECK(health.worst()->kind == HealthPeriod::kSlow);
  CHECK(health.bad_for() > 28s);
  CHECK(health.bad_for() < 32s);
}

TEST_CASE("Latency that grows from the start is a degradation", "[health]") {
  CHECK(health_with([](Time at, int) { return Answer{.latency = 100ms + at / 50}; }).is_bad());
}

TEST_CASE("Slow requests that take several seconds longer are a degradation", "[health]") {
  CHECK(health_with([](Time at, int) { return Answer{.latency = at < 100s ? 600ms : 4000ms}; }).is_bad());
}

TEST_CASE("A run that ends with many requests stuck is not healthy", "[health]") {
  const Scenario scenario = scenario_of(kStore);
  World world(scenario.spec);
  HealthWatch watch(scenario.spec, scenario.until);
  for (OpId op = 0; op < 600; ++op) {
    const Time at = op * 100ms;
    watch.record({.time = at, .value = op, .node = world.find("c1"), .kind = RecordKind::invoked});
    if (op % 30 != 0) watch.completed(op, at + 10ms, Outcome::ok, {});
  }
  world.run_until(60s);
  CHECK(watch.health(world, {.ended = true}).unknown_because.starts_with("20 requests of c1..c3 are still pending"));
}

TEST_CASE("A run that goes on is not called healthy while its requests fail", "[health]") {
  const Scenario scenario = scenario_of(kStore);
  World world(scenario.spec);
  HealthWatch watch(scenario.spec, scenario.until);
  for (OpId op = 0; op < 230; ++op) {
    const Time at = op * 100ms;
    watch.record({.time = at, .value = op, .node = world.find("c1"), .kind = RecordKind::invoked});
    watch.completed(op, at + 10ms, at < 20s ? Outcome::ok : Outcome::fail, {});
  }
  world.run_until(23s);
  const RunHealth health = watch.health(world, {});
  CHECK(health.status == HealthStatus::unknown);
  CHECK(health.unknown_because.starts_with("too soon to tell: c1..c3: no request succeeded"));
}

TEST_CASE("Rare requests that all fail are one outage, which has not ended", "[health]") {
  const RunHealth health = health_of(scenario_of(R"("until": "10min", "nodes": [
      {"name": "users", "role": "service.client", "config": {"servers": "web", "gaps": "2min"}},
      {"name": "web", "role": "service"}], "faults": [{"at": "3min", "do": "crash", "node": "web"}])"));
  CHECK(health.status == HealthStatus::down);
  REQUIRE(health.periods.size() == 1);
  CHECK(health.periods.front().ongoing);
}

TEST_CASE("One client that is cut off is a finding while the others are served", "[health]") {
  const RunHealth health = health_of(scenario_of(
      kStore + R"(, "faults": [{"at": "10s", "do": "cut", "from": "c2", "to": "db1..db3", "for": "20s"}])"));
  CHECK(health.status == HealthStatus::degraded);
  CHECK(health.bad_for() > 18s);
}

TEST_CASE("An anomaly that the level allows is a finding, and a conflict that the client retries is none", "[health]") {
  const RunHealth skewed = health_of(std::get<Scenario>(load_builtin("databases/two_doctors")));
  CHECK(health_line(skewed).starts_with("degraded: a write skew occurred"));
  for (const ClientHealth& group : skewed.clients) CHECK(group.failed == 0);
}

TEST_CASE("Health is unknown where nothing shows it", "[health]") {
  const auto reason = [](const Scenario& scenario) {
    const RunHealth health = health_of(scenario);
    CHECK(health.status == HealthStatus::unknown);
    return health.unknown_because;
  };
  CHECK(reason(scenario_of(R"("nodes": [{"name": "db1..db3", "role": "raft.server"}])")).starts_with("no client"));
  CHECK(reason(scenario_of(kStore + R"(, "faults": [{"at": "58s", "do": "crash", "node": "db1..db3"}])"))
            .starts_with("the run ends too soon"));
  Scenario scenario = scenario_of(kStore);
  CHECK(health_of(scenario).status == HealthStatus::healthy);
  scenario.max_events = 2000;
  CHECK(reason(scenario).starts_with("the run was stopped early"));
}

TEST_CASE("Input that is not understood makes unknown what it could change, and nothing else", "[health]") {
  Scenario scenario = scenario_of(kStore);
  scenario.caveats.push_back({.text = "line 3", .claims = {"Linearizability"}, .health = true});
  search::Trial trial(scenario, {}, scenario.until);
  while (!trial.advance(10'000)) {}
  CHECK(trial.undecided() == std::vector<std::string>{"Linearizability"});
  const auto json = nlohmann::json::parse(trial.json());
  CHECK(json["doubts"][0] == "line 3");
  CHECK(json["health"]["status"] == "unknown");
  for (const auto& claim : json["claims"]) CHECK(claim["holds"].is_null() == (claim["claim"] == "Linearizability"));
}

TEST_CASE("Sampling health does not move a command that has its steps behind it", "[health]") {
  const auto scenario = std::get<Scenario>(load_builtin("kubernetes/your_manifests"));
  const std::vector<PlacedCommand> commands{{30s, 100, command::Crash{node_id(5)}}};
  ScenarioRun plain(scenario, commands, 40s);
  while (!plain.advance(10'000)) {}
  search::Trial trial(scenario, commands, 40s);
  while (!trial.advance(10'000)) {}
  CHECK(trial.world().records_hash() == plain.world().records_hash());
}

TEST_CASE("The page's timeline and the command line give every scenario the same health", "[health]") {
  std::size_t index = 0;
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    if (index++ % thorough(1U, 9U) != 0) continue;
    INFO(embedded.name);
    const auto scenario = std::get<Scenario>(load_builtin(embedded.name));
    CHECK(scenario.caveats.empty());
    TimelineLimits limits{scenario.limits(scenario.until)};
    limits.health_span = scenario.until;
    Timeline timeline(scenario.spec, limits);
    timeline.seek(scenario.until / 3);
    timeline.seek(scenario.until / 4);
    timeline.seek(scenario.until);
    RunHealth page = timeline.health({});
    const RunHealth trial = health_of(scenario);
    // The page adds anomalies from its own check of the history.
    for (const HealthPeriod& period : trial.periods)
      if (period.kind == "anomaly") page.add(period);
    CHECK(health_line(page) == health_line(trial));
    CHECK(page == trial);
  }
}

}  // namespace netsplit::health_test
