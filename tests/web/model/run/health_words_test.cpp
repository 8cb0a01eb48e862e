#include "web/model/run/health_words.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/scenario/scenario.h"
#include "scenarios_embedded.h"
#include "web/model/run/prepared_run.h"

namespace netsplit::health_words_test {
namespace {

struct Run {
  Scenario scenario;
  Timeline timeline;

  explicit Run(Expected<Scenario> loaded)
      : scenario(std::get<Scenario>(std::move(loaded))), timeline(scenario.spec, limits_with_health(scenario)) {}
  explicit Run(const std::string& nodes_and_faults)
      : Run(load_scenario(R"({"version": 1, "seed": 3, "until": "60s", )" + nodes_and_faults + "}", "run")) {}

  RunVerdict verdict() const {
    return with_health(judge(timeline, scenario, StoreJudge()), timeline.health(scenario.caveats), timeline);
  }
  RunVerdict verdict_at(Time when) {
    timeline.seek(when);
    return verdict();
  }
};

const std::string kStoreOutage =
    R"("nodes": [{"name": "db1..db3", "role": "raft.server"}, {"name": "c1..c2", "role": "kv.client"}],
    "faults": [{"at": "5s", "do": "crash", "node": ["db1", "db2"], "for": "12s"}])";
constexpr Duration kSecond = std::chrono::seconds{1};

/// Whether somebody asked for the whole of that time, and nobody was served in it: read off the finished history.
bool nobody_was_served(const Recorder& recorder, Time from, Time to) {
  bool asked = false;
  for (const Operation& op : recorder.operations()) {
    if (op.outcome == Outcome::ok && op.completed > from && op.completed <= to) return false;
    asked = asked || (op.invoked <= from && op.completed > to);
  }
  return asked;
}

bool begins(const std::string& text, std::string_view words) { return text.rfind(words, 0) == 0; }

}  // namespace

TEST_CASE("A storm of retries is told as an outage for as long as it lasts") {
  Run run(load_builtin("services/retry_storm"));
  CHECK(run.verdict_at(9 * kSecond).tone == Tone::good);
  const RunVerdict storm = run.verdict_at(40 * kSecond);
  CHECK(storm.tone == Tone::bad);
  CHECK(begins(storm.badge, "Nobody served for 2"));
  CHECK(begins(storm.sentence, "Nobody has been served for 2"));
  CHECK(run.verdict_at(50 * kSecond).tone == Tone::bad);
}

TEST_CASE("In no scenario of services is nobody served under a green badge", "[full]") {
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    if (!std::string_view(embedded.name).starts_with("services/")) continue;
    INFO(embedded.name);
    Run run(load_builtin(embedded.name));
    const Time end = std::min<Time>(run.scenario.until, 120 * kSecond);
    run.timeline.seek(end);
    const RunHealth health = run.timeline.health({});
    const auto& operations = run.timeline.recorder().operations();
    for (Time t = 2 * kSecond; t <= end; t += kSecond / 2) {
      const HealthAt at = health_at(health, t);
      INFO("at " << t.count() / 1'000'000 << " ms");
      if (nobody_was_served(run.timeline.recorder(), t - 2 * kSecond, t)) CHECK(at.current);
      const bool total =
          at.current && at.current->kind == HealthPeriod::kOutage && at.current->severity == Severity::down;
      if (total && health.clients.size() == 1)
        CHECK_FALSE(std::any_of(operations.begin(), operations.end(), [&](const Operation& op) {
          return op.outcome == Outcome::ok && op.completed > at.current->from && op.completed <= t;
        }));
    }
  }
}

TEST_CASE("Going back and forth does not change the health of a run") {
  Run run(kStoreOutage);
  run.timeline.seek(40 * kSecond);
  const RunHealth before = run.timeline.health({});
  run.timeline.seek(7 * kSecond);
  CHECK(run.timeline.health({}) == before);
  run.timeline.seek(60 * kSecond);
  Run straight(kStoreOutage);
  straight.timeline.seek(60 * kSecond);
  CHECK(run.timeline.health({}) == straight.timeline.health({}));
}

TEST_CASE("A click on the red badge goes to the beginning of the outage, where it is still red") {
  Run run(kStoreOutage);
  const RunVerdict red = run.verdict_at(16 * kSecond);
  REQUIRE(red.tone == Tone::bad);
  run.timeline.seek_record(red.witness);
  CHECK(run.timeline.world().now() < ms(5'500));
  CHECK(run.verdict().tone == Tone::bad);
}

TEST_CASE("Clients of stores and publishers are missed like any others, and the badge is not green afterwards",
          "[full]") {
  const std::string queue = R"("nodes": [{"name": "q", "role": "queue.broker"}, {"name": "p", "role": "queue.producer"},
    {"name": "w", "role": "queue.consumer"}],
    "faults": [{"at": "5s", "do": "crash", "node": "q", "for": "12s"}])";
  for (const std::string& text : {kStoreOutage, queue}) {
    INFO(text);
    Run run(text);
    CHECK(run.verdict_at(4 * kSecond).tone != Tone::bad);
    const RunVerdict out = run.verdict_at(16 * kSecond);
    CHECK(out.tone == Tone::bad);
    CHECK(begins(out.badge, "Nobody served for 1"));
    const RunVerdict after = run.verdict_at(50 * kSecond);
    // The queue delivers a message twice after its restart, and a broken claim comes before a past outage.
    CHECK(after.tone == (text == queue ? Tone::bad : Tone::waiting));
    CHECK(begins(after.badge, "Served again after 1") == (text != queue));
  }
}

TEST_CASE("Clients that were never served before an outage are not served again") {
  Run run(
      R"("nodes": [{"name": "api", "role": "service"}, {"name": "users", "role": "service.client", "config": {"start": "1s"}}],
    "faults": [{"at": "100ms", "do": "crash", "node": "api", "for": "30s"}])");
  const RunVerdict after = run.verdict_at(55 * kSecond);
  CHECK(begins(after.badge, "Not served for the first "));
  CHECK(after.sentence.find("again") == std::string::npos);
}

TEST_CASE("No badge gives a length of 0, and no disruption that is still on is called healthy") {
  Run run(R"("nodes": [{"name": "a", "role": "service"}, {"name": "b", "role": "service"},
    {"name": "anna", "role": "service.client", "config": {"servers": "a", "timeout": "10s"}},
    {"name": "ben", "role": "service.client", "config": {"servers": "b"}}],
    "faults": [{"at": "20s", "do": "crash", "node": "a"}])");
  run.timeline.seek(22 * kSecond);
  const RunHealth health = run.timeline.health({});
  CAPTURE(health_headline(health));
  CHECK(begins(health_headline(health), "too soon to tell: anna"));
  REQUIRE_FALSE(health.periods.empty());
  CHECK(run.verdict_at(health.periods.front().from).badge == "anna not served");
}

TEST_CASE("A normal failover leaves the badge green") {
  Run run(R"("nodes": [{"name": "db1..db3", "role": "raft.server"}, {"name": "c1..c2", "role": "kv.client"}],
    "faults": [{"at": "5s", "do": "crash", "node": ["db1", "db2"], "for": "1s"}])");
  CHECK(run.verdict_at(20 * kSecond).tone == Tone::good);
}

TEST_CASE("Input that is not understood makes the verdict unknown") {
  Run run(kStoreOutage);
  run.scenario.caveats.push_back({.text = "line 3: a setting that is not modelled", .health = true});
  const RunVerdict verdict = run.verdict_at(4 * kSecond);
  CHECK(verdict.tone == Tone::waiting);
  CHECK(verdict.sentence.find("line 3") != std::string::npos);
}

TEST_CASE("Publishers whose queue is gone are told of although others are served", "[full]") {
  Run run(R"("nodes": [{"name": "q", "role": "queue.broker"}, {"name": "p", "role": "queue.producer"},
    {"name": "api", "role": "service"}, {"name": "people", "role": "service.client", "config": {"servers": "api"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "q"}])");
  const RunVerdict verdict = run.verdict_at(16 * kSecond);
  CHECK(verdict.badge == "p not served for 10 s");
  CHECK(begins(verdict.sentence, "No request of p has succeeded for 10 s"));
}

TEST_CASE("Nobody has been served only since the last group of clients was", "[full]") {
  Run run(R"("nodes": [{"name": "q", "role": "queue.broker"}, {"name": "p", "role": "queue.producer"},
    {"name": "api", "role": "service"}, {"name": "people", "role": "service.client", "config": {"servers": "api"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "q"}, {"at": "25s", "do": "crash", "node": "api"}])");
  CHECK(begins(run.verdict_at(40 * kSecond).badge, "Nobody served for 1"));
}

TEST_CASE("Workers who learn that there is nothing to do are no clients who are served", "[full]") {
  Run run(R"("nodes": [{"name": "people", "role": "service.client", "config": {"servers": "api"}},
    {"name": "api", "role": "service", "config": {"steps": [{"do": "publish", "to": "jobs"}]}},
    {"name": "jobs", "role": "queue.broker"}, {"name": "w1..w3", "role": "queue.consumer"}],
    "faults": [{"at": "5s", "do": "crash", "node": "api"}])");
  CHECK(run.verdict_at(4 * kSecond).tone != Tone::bad);
  CHECK(run.verdict_at(30 * kSecond).badge == "Nobody served for 24 s");
}

TEST_CASE("Whoever stops asking after an outage was not served, and that is no success") {
  Run run(R"("nodes": [{"name": "api", "role": "service"},
    {"name": "people", "role": "service.client", "config": {"servers": "api", "stop": "20s", "timeout": "1s", "patience": "1s"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "api"}])");
  const RunVerdict verdict = run.verdict_at(50 * kSecond);
  CHECK(verdict.tone == Tone::bad);
  CHECK(verdict.badge == "Nobody was served");
}

TEST_CASE("Another future forgets the outages of the one that was cut off") {
  Run run(R"("nodes": [{"name": "api", "role": "service"},
    {"name": "people", "role": "service.client", "config": {"servers": "api"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "api"}])");
  CHECK(run.verdict_at(20 * kSecond).tone == Tone::bad);
  run.timeline.seek(8 * kSecond);
  run.timeline.act(command::Restart{run.timeline.world().find("api")});
  run.timeline.seek(20 * kSecond);
  const RunHealth health = run.timeline.health({});
  CHECK(health.status == HealthStatus::healthy);
  REQUIRE(health.periods.size() == 1);
  CHECK(health.periods[0].length() > 2 * kSecond);
  CHECK(health.periods[0].length() < 5 * kSecond);
}

TEST_CASE("the badge is amber as soon as a failover begins, and tells of its worst alarm afterwards", "[full]") {
  Run run(load_builtin("templates/shop",
                       {.settings = {{"users/config/rate", "10"},
                                     {"faults", R"([{"at": "10s", "do": "crash", "node": "db1", "for": "35s"}])"}}}));
  CHECK(run.verdict_at(9 * kSecond).tone == Tone::good);
  CHECK(run.verdict_at(11 * kSecond).tone == Tone::waiting);
  CHECK(run.verdict_at(25 * kSecond).tone == Tone::bad);
  CHECK(begins(run.verdict_at(55 * kSecond).badge, "Was down for"));
}

TEST_CASE("a broken objective is named as its author has spelled it", "[full]") {
  Run run(load_builtin("databases/choose_for_a_shop"));
  run.timeline.seek(9 * kSecond);
  CHECK(judge(run.timeline, run.scenario, StoreJudge()).badge == "Broken: Spanner Within 50 ms");
}

TEST_CASE("A drawing is not called well before the reader's crash can have shown") {
  Run run(
      R"("nodes": [{"name": "users", "role": "service.client", "config": {"servers": ["web1", "web2"], "timeout": "3s"}},
                       {"name": "web1..web2", "role": "service"}, {"name": "idle", "role": "service"}])");
  const auto badge_at = [&](Time when) {
    RunVerdict verdict = run.verdict_at(when);
    const RunHealth health = run.timeline.health({});
    verdict.health = &health;
    return for_drawing(verdict, run.timeline, run.scenario).badge;
  };
  CHECK(badge_at(Time{}) == "Health unknown");
  CHECK(badge_at(5 * kSecond) == "All is well");
  run.timeline.act(command::Crash{run.timeline.world().find("idle")});
  CHECK(badge_at(5 * kSecond) == "Too soon to tell");
  CHECK(badge_at(7 * kSecond) == "All is well");
  run.timeline.act(command::Crash{run.timeline.world().find("web1")});
  for (const int seconds : {7, 9, 12, 20}) CHECK(badge_at(seconds * kSecond) != "All is well");
  CHECK(badge_at(4 * kSecond) == "All is well");
}

TEST_CASE("A fault that hits nothing is told from its moment on") {
  Run run(R"("nodes": [{"name": "db1..db3", "role": "raft.server"}],
             "faults": [{"at": "2s", "do": "drop_message", "message": 1}])");
  const RunVerdict after = run.verdict_at(3 * kSecond);
  CHECK(after.tone == Tone::waiting);
  CHECK(begins(after.sentence, "A fault at 2 s did nothing, because message 1 was not in flight."));
  CHECK(run.verdict_at(kSecond).tone == Tone::good);
}

}  // namespace netsplit::health_words_test
