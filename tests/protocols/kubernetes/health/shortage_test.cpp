// Slow starts and host ports: a missing pod is an alarm, with the right counts and times.
#include <catch2/matchers/catch_matchers_string.hpp>

#include "core/search/verdict_words.h"
#include "core/timeline/health_report.h"
#include "tests/protocols/kubernetes/health/cases.h"

namespace netsplit::kubernetes::shortage_test {
namespace {

using cases::Played;
using Catch::Matchers::ContainsSubstring;

Setting replicas(const char* count) { return {"manifests/0/spec/replicas", count}; }
Setting readiness(const std::string& fields) {
  return {"containers/0/readinessProbe", R"({"tcpSocket": {"port": 80}, )" + fields + "}"};
}

TEST_CASE("a slow start does not excuse minutes on a lost node", "[kubernetes][shortage]") {
  for (const Setting& slow : {Setting{"manifests/0/spec/minReadySeconds", "500"},
                              readiness(R"("initialDelaySeconds": 200)"), readiness(R"("initialDelaySeconds": 300)")}) {
    const Played run("one_replica.yaml", {replicas("3"), slow, {"/until", "20min"}});
    INFO(slow.value << ": " << health_line(run.health()));
    CHECK(run.health().status == HealthStatus::degraded);
    CHECK_FALSE(run.trial.failed_to_start());
  }
}

TEST_CASE("a start that waits for successThreshold is not late", "[kubernetes][shortage]") {
  const Played run("one_replica.yaml", {readiness(R"("successThreshold": 5)"), {"/faults", ""}});
  CHECK(run.health().status == HealthStatus::healthy);
}

TEST_CASE("a workload that never had all its pods is named, with the range of its counts", "[kubernetes][shortage]") {
  const Played run("host_port.yaml");
  CHECK(run.period("pods not ready").symptom == "deployment/web has 2 to 3 of 4 pods ready");
  CHECK_THAT(health_report(run.health()), ContainsSubstring("FAILED to start: deployment/web\n"));
  const std::vector<std::string> lines = search::verdict_lines(run.trial);
  CHECK(std::count(lines.begin(), lines.end(), "Failed to start: deployment/web. That alone makes the run fail.") == 1);
}

TEST_CASE("a stuck start does not end when the other pods are lost", "[kubernetes][shortage]") {
  const Played run("host_port.yaml", {{"/faults", R"([{"at": "60s", "do": "crash", "node": "n1..n3"}])"}});
  CHECK(run.trial.failed_to_start());
  CHECK_FALSE(run.period("late start").alarm);
}

TEST_CASE("a Pending replacement is told after the loss that it follows", "[kubernetes][shortage]") {
  const HealthPeriod period = Played("host_port.yaml", {replicas("3")}).period("pods not ready");
  CHECK(period.from / 1s == 60);
  CHECK_THAT(period.cause, ContainsSubstring("which is down") && ContainsSubstring("; and since 1") &&
                               ContainsSubstring("free ports"));
}

TEST_CASE("a stuck rollout says when it stopped, and a lost pod is no rollout", "[kubernetes][shortage]") {
  const Setting roll{
      "/faults",
      R"([{"at": "60s", "do": "tell", "node": "you", "request": {"set_image": {"object": "deployment/web", "image": "web:2"}}}])"};
  CHECK_THAT(Played("host_port.yaml", {replicas("3"), roll}).period("rollout stuck").symptom,
             ContainsSubstring("last progress was at 6"));
  const Played set("host_port.yaml", {{"manifests/0/kind", "StatefulSet"},
                                      {"/faults", R"([{"at": "60s", "do": "crash", "node": "n1"}])"}});
  CHECK(set.period("pods not ready").alarm);
  CHECK_FALSE(set.period("rollout stuck").alarm);
}

}  // namespace
}  // namespace netsplit::kubernetes::shortage_test
