#include "web/model/run/service_words.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/scenario/scenario.h"
#include "scenarios_embedded.h"

namespace netsplit::service_words_test {
namespace {

struct Run {
  Scenario scenario;
  Timeline timeline;
  Outages outages;

  explicit Run(Expected<Scenario> loaded)
      : scenario(std::get<Scenario>(std::move(loaded))),
        timeline(scenario.spec),
        outages(scenario.spec.hosts, scenario.until) {}
  explicit Run(const std::string& nodes_and_faults)
      : Run(load_scenario(R"({"version": 1, "seed": 3, "until": "60s", )" + nodes_and_faults + "}", "run")) {}

  ServiceState at(Time when) {
    timeline.seek(when);
    outages.follow(timeline.recorder());
    return outages.at(timeline.world().now());
  }
  RunVerdict verdict_at(Time when) {
    const ServiceState state = at(when);
    return with_service(judge(timeline, scenario, StoreJudge()), state, timeline);
  }
};

using Kind = ServiceState::Kind;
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

TEST_CASE("In no scenario of services is nobody served under a green badge") {
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    if (!std::string_view(embedded.name).starts_with("services/")) continue;
    INFO(embedded.name);
    Run run(load_builtin(embedded.name));
    const Time end = std::min<Time>(run.scenario.until, 120 * kSecond);
    run.at(end);
    for (Time t = 2 * kSecond; t <= end; t += kSecond / 2) {
      const ServiceState state = run.outages.at(t);
      INFO("at " << t.count() / 1'000'000 << " ms");
      if (nobody_was_served(run.timeline.recorder(), t - 2 * kSecond, t)) CHECK(state.is_out());
      if (state.kind == Kind::nobody)
        CHECK_FALSE(std::any_of(run.timeline.recorder().operations().begin(),
                                run.timeline.recorder().operations().end(), [&](const Operation& op) {
                                  return op.outcome == Outcome::ok && op.completed > t - kSecond && op.completed <= t;
                                }));
    }
  }
}

TEST_CASE("A moment has the same state whether the run has just come there or goes back to it") {
  const char* kOutage =
      R"("nodes": [{"name": "db1..db3", "role": "raft.server"}, {"name": "c1..c4", "role": "kv.client"}],
    "faults": [{"at": "5s", "do": "crash", "node": ["db1", "db2"], "for": "12s"}])";
  Run first(kOutage);
  Run whole(kOutage);
  whole.at(60 * kSecond);
  for (Time t{}; t < 60 * kSecond; t += ms(370)) {
    const ServiceState then = first.at(t);
    const ServiceState back = whole.outages.at(t);
    INFO("at " << t.count() / 1'000'000 << " ms");
    CHECK(then.kind == back.kind);
    CHECK(then.from == back.from);
    CHECK(then.length == back.length);
  }
}

TEST_CASE("Clients of stores and publishers are missed like any others, and a recovery is told") {
  const char* kStore =
      R"("nodes": [{"name": "db1..db3", "role": "raft.server"}, {"name": "c1..c2", "role": "kv.client"}],
    "faults": [{"at": "5s", "do": "crash", "node": ["db1", "db2"], "for": "12s"}])";
  const char* kQueue = R"("nodes": [{"name": "q", "role": "queue.broker"}, {"name": "p", "role": "queue.producer"},
    {"name": "w", "role": "queue.consumer"}],
    "faults": [{"at": "5s", "do": "crash", "node": "q", "for": "12s"}])";
  for (const char* text : {kStore, kQueue}) {
    INFO(text);
    Run run(text);
    CHECK(run.at(4 * kSecond).kind == Kind::well);
    const RunVerdict out = run.verdict_at(16 * kSecond);
    CHECK(out.tone == Tone::bad);
    CHECK(begins(out.badge, "Nobody served for 1"));
    CHECK(run.at(20 * kSecond).kind == Kind::again);
    CHECK(run.at(50 * kSecond).kind == Kind::well);
  }
}

TEST_CASE("A recovery is told for as long as the outage was, and then all that holds") {
  Run run(R"("nodes": [{"name": "db1..db3", "role": "raft.server"}, {"name": "c1..c2", "role": "kv.client"}],
    "faults": [{"at": "5s", "do": "crash", "node": ["db1", "db2"], "for": "12s"}])");
  const RunVerdict again = run.verdict_at(20 * kSecond);
  CHECK(again.tone == Tone::active);
  CHECK(begins(again.badge, "Served again after 1"));
  CHECK(run.verdict_at(50 * kSecond).tone == Tone::good);
}

TEST_CASE("Publishers whose queue is gone are told of although others are served") {
  Run run(R"("nodes": [{"name": "q", "role": "queue.broker"}, {"name": "p", "role": "queue.producer"},
    {"name": "api", "role": "service"}, {"name": "people", "role": "service.client", "config": {"servers": "api"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "q"}])");
  const RunVerdict verdict = run.verdict_at(16 * kSecond);
  CHECK(verdict.badge == "Some not served for 10 s");
  CHECK(begins(verdict.sentence, "p has not been served for 10 s"));
}

TEST_CASE("Workers who learn that there is nothing to do are no clients who are served") {
  Run run(R"("nodes": [{"name": "people", "role": "service.client", "config": {"servers": "api"}},
    {"name": "api", "role": "service", "config": {"steps": [{"do": "publish", "to": "jobs"}]}},
    {"name": "jobs", "role": "queue.broker"}, {"name": "w1..w3", "role": "queue.consumer"}],
    "faults": [{"at": "5s", "do": "crash", "node": "api"}])");
  CHECK(run.at(4 * kSecond).kind == Kind::well);
  CHECK(run.verdict_at(30 * kSecond).badge == "Nobody served for 24 s");
}

TEST_CASE("Whoever stops asking after an outage was not served, and that is no success") {
  Run run(R"("nodes": [{"name": "api", "role": "service"},
    {"name": "people", "role": "service.client", "config": {"servers": "api", "stop": "20s", "timeout": "1s", "patience": "1s"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "api"}])");
  const RunVerdict verdict = run.verdict_at(50 * kSecond);
  CHECK(verdict.tone == Tone::waiting);
  CHECK(verdict.badge == "Nobody was served");
}

TEST_CASE("Another future forgets the outages of the one that was cut off") {
  Run run(R"("nodes": [{"name": "api", "role": "service"},
    {"name": "people", "role": "service.client", "config": {"servers": "api"}}],
    "faults": [{"at": "5s", "do": "crash", "node": "api"}])");
  CHECK(run.at(20 * kSecond).kind == Kind::nobody);
  run.timeline.seek(8 * kSecond);
  run.timeline.act(command::Restart{run.timeline.world().find("api")});
  run.outages.restart(run.timeline.recorder());
  const ServiceState state = run.at(20 * kSecond);
  CHECK(state.kind == Kind::well);
  CHECK(state.length > 2 * kSecond);
  CHECK(state.length < 5 * kSecond);
}

TEST_CASE("a broken objective is named as its author has spelled it") {
  Run run(load_builtin("databases/choose_for_a_shop"));
  run.timeline.seek(9 * kSecond);
  CHECK(judge(run.timeline, run.scenario, StoreJudge()).badge == "Broken: Spanner Within 50 ms");
}

}  // namespace netsplit::service_words_test
