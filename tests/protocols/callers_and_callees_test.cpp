// Every role with request steps against everything that a step can reach.
#include <array>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <fstream>
#include <sstream>

#include "tests/protocols/mixed_system.h"
#include "tests/thorough.h"

namespace netsplit::callers_and_callees_test {
namespace {

using namespace mixed;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::StartsWith;

struct Callee {
  std::string_view role;
  std::string_view nodes;
  std::string_view servers;  ///< The first of them is the one that crashes.
  std::string_view steps;    ///< With TO in place of the servers.
  std::string_view actions;  ///< All that a first step can do there.
};

constexpr std::string_view kReadAndWrite = R"({"do": "write", "to": "TO"}, {"do": "read", "to": "TO"})";
constexpr std::string_view kSqlSteps = R"({"do": "read", "to": "TO"},
    {"do": "begin", "to": "TO", "attempts": 3}, {"do": "read", "for_update": true}, {"do": "write"}, {"do": "commit"})";
constexpr std::string_view kPublish = R"({"do": "publish", "to": "TO", "with_key": true})";
constexpr std::string_view kLocked = R"({"do": "lock", "to": "TO", "lease": "2s"}, {"time": "1ms"}, {"do": "unlock"})";

constexpr std::array kCallers{kService, kRoute, kQueueWorker, kKafkaConsumer, kContainer};
constexpr std::array kCallees{
    Callee{"service", R"({"name": "pay", "role": "service"})", "pay", R"({"do": "call", "to": "TO"})", "call"},
    Callee{"raft.server", R"({"name": "s1..s3", "role": "raft.server"})", "s1..s3", kReadAndWrite, "read write"},
    Callee{"queue.broker", R"({"name": "q", "role": "queue.broker"},
        {"name": "mailer", "role": "queue.consumer", "config": {"servers": "q", "processing": "1ms", "remembers": "disk"}})",
           "q", kPublish, "publish"},
    Callee{"postgres.server", R"({"name": "db", "role": "postgres.server"})", "db", kSqlSteps, "read write begin"},
    Callee{"mysql.server", R"({"name": "db", "role": "mysql.server"})", "db", kSqlSteps, "read write begin"},
    Callee{"aurora.instance", R"({"name": "db", "role": "aurora.instance", "config": {"storage": "s1..s6"}},
        {"name": "s1..s6", "role": "aurora.storage"})",
           "db", kSqlSteps, "read write begin"},
    Callee{"spanner.server", R"({"name": "s1..s3", "role": "spanner.server", "config": {"groups": 1, "lease": "2s"}})",
           "s1..s3", kSqlSteps, "read write begin"},
    Callee{"cockroach.node", R"({"name": "n1..n3", "role": "cockroach.node"})", "n1..n3", kSqlSteps,
           "read write begin"},
    Callee{"kafka.broker", kKafkaCluster, "b1..b3", kPublish, "publish"},
    Callee{"cache.server", R"({"name": "cache", "role": "cache.server"})", "cache", kReadAndWrite, "read write"},
    Callee{"lock.server", R"({"name": "locks", "role": "lock.server"})", "locks", kLocked, "lock"},
    Callee{"zab.server", R"({"name": "z1..z3", "role": "zab.server"})", "z1..z3", kLocked, "read write lock"},
};

/// Calls f for all pairs in the long pass. Any other takes one in `stride`, with each callee and each caller at least once.
template <class F>
void for_each_pair(std::size_t stride, const F& f) {
  for (std::size_t i = 0; i < kCallers.size(); ++i)
    for (std::size_t j = 0; j < kCallees.size(); ++j) {
      if ((i + j) % thorough<std::size_t>(1, stride) != 0) continue;
      INFO(kCallers[i].name << " and " << kCallees[j].role);
      f(kCallers[i], kCallees[j]);
    }
}

std::string text_of(const CallerSetup& caller, const Callee& callee, int seconds, std::string_view crashed = {}) {
  const std::string crash = fmt::format(R"({{"at": "14100ms", "do": "crash", "node": "{}", "for": "2s"}})", crashed);
  return scenario_text(caller, replaced(callee.steps, "TO", callee.servers), callee.nodes, seconds,
                       crashed.empty() ? "" : crash);
}

void check_no_step_failed(const MixedRun& run) {
  for (const service::WorkflowView& process : run.processes())
    for (const service::Caller& step : process.flow->callers) CHECK(step.failed == 0);
}

/// All steps succeed again in the last five seconds.
void check_recovery(MixedRun& run) {
  const std::uint64_t before = run.to(run.scenario().until - 5s).fewest_calls();
  CHECK(run.to_end().fewest_calls() >= before + 5);
}

TEST_CASE("every caller gets its work through every callee", "[mixed]") {
  for_each_pair(1, [](const CallerSetup& caller, const Callee& callee) {
    MixedRun run(text_of(caller, callee, 18));
    CHECK(run.to_end().fewest_calls() >= 8);
    CHECK(run.broken() == "");
    CHECK(run.trial().undecided().empty());
    CHECK_THAT(run.health(), StartsWith("healthy"));
    check_no_step_failed(run);
  });
}

TEST_CASE("every caller goes on after a crash of its callee", "[mixed]") {
  for_each_pair(kCallers.size(), [](const CallerSetup& caller, const Callee& callee) {
    MixedRun run(text_of(caller, callee, 35, callee.servers.substr(0, callee.servers.find(".."))));
    check_recovery(run);
    CHECK(run.broken() == "");
  });
}

TEST_CASE("every caller goes on after its own crash", "[mixed]") {
  for_each_pair(kCallers.size(), [](const CallerSetup& caller, const Callee& callee) {
    MixedRun run(text_of(caller, callee, 35, "app"));
    check_recovery(run);
    // A Kafka consumer goes back to its committed offset, whatever its steps do.
    CHECK(run.broken(caller.name == kKafkaConsumer.name ? "No Record Processed Twice" : "") == "");
  });
}

/// Each process ends while one of its transactions has a row locked that later jobs need.
TEST_CASE("a process that ends while its node lives on frees its rows in a database", "[mixed]") {
  const std::string steps = R"({"do": "begin", "to": "db"}, {"do": "write"}, {"do": "wait", "time": "150ms"},
      {"do": "call", "to": "pay", "timeout": "600ms"}, {"do": "commit"})";
  const std::string others = R"({"name": "db", "role": "postgres.server"}, {"name": "pay", "role": "service"})";
  const std::string pause = R"({"at": "14s", "do": "pause", "node": "pay", "for": "1500ms"})";
  const auto scale = [](std::string_view at, int replicas) {
    return fmt::format(R"({{"at": "{}", "do": "tell", "node": "you",
        "request": {{"scale": {{"object": "deployment/web", "replicas": {}}}}}}})",
                       at, replicas);
  };
  const std::string worker = scenario_text(kQueueWorker, steps, others, 35, pause);
  const std::string pods =
      scenario_text(kContainer, steps, others, 35, pause + ", " + scale("14300ms", 0) + ", " + scale("16s", 2));
  for (const std::string& text :
       {replaced(worker, R"("say_nothing")", R"("die", "recovery": "2s")"),
        replaced(replaced(pods, R"("pull")", R"("on_term": "exit", "pull")"), R"("gaps")", R"("keys": 1, "gaps")")}) {
    MixedRun run(text);
    CHECK(run.to_end().fewest_calls() >= 25);
    CHECK(run.broken() == "");
    check_no_step_failed(run);
  }
}

TEST_CASE("everyday mixes of families run and are healthy", "[mixed]") {
  const std::array<std::pair<std::string_view, std::string_view>, 6> mixes{{{"cache_mysql", "api"},
                                                                            {"consumer_postgres", "worker"},
                                                                            {"pods_aurora", "n1"},
                                                                            {"service_cockroach", "api"},
                                                                            {"service_kafka", "worker"},
                                                                            {"service_lock", "api"}}};
  for (const auto& [name, last_caller] : mixes) {
    INFO(name);
    std::ostringstream text;
    text << std::ifstream(fmt::format(NETSPLIT_SOURCE_DIR "/tests/protocols/mixed/{}.json", name)).rdbuf();
    MixedRun run(text.str());
    CHECK(run.to_end().fewest_calls(last_caller) >= 40);
    CHECK(run.broken() == "");
    CHECK(run.trial().undecided().empty());
    CHECK_THAT(run.health(), StartsWith("healthy"));
  }
}

TEST_CASE("an action that a callee does not take is refused with the reason", "[mixed]") {
  for_each_pair(kCallers.size(), [](const CallerSetup& caller, const Callee& callee) {
    for (const std::string_view action : {"call", "read", "write", "publish", "begin", "lock"}) {
      INFO(action);
      const std::string steps = fmt::format(R"({{"do": "{}", "to": "{}"}}{})", action, callee.servers,
                                            action == "begin" ? R"(, {"do": "write"}, {"do": "commit"})" : "");
      const std::string refusal = refusal_of(scenario_text(caller, steps, callee.nodes, 1));
      if (callee.actions.find(action) != std::string_view::npos) {
        CHECK(refusal == "");
        continue;
      }
      CHECK_THAT(refusal, StartsWith(fmt::format("/nodes/0/config/{}/0/to: found ", caller.steps_path)));
      CHECK_THAT(refusal, ContainsSubstring(fmt::format("a {}, which takes \"", callee.role)));
      CHECK_THAT(refusal, ContainsSubstring("expected one of "));
    }
  });
}

}  // namespace
}  // namespace netsplit::callers_and_callees_test
