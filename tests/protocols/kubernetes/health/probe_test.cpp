// The health probe finds what is wrong, names the setting, and raises no alarm at what is normal.
#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/protocols/kubernetes/health/cases.h"
#include "tests/thorough.h"

namespace netsplit::kubernetes::probe_test {
namespace {

using cases::Played;
using Catch::Matchers::ContainsSubstring;

/// Removes the clients, their ingress and the objectives, so that only the probe can find anything.
std::vector<Setting> without_clients(const std::string& until) {
  return {{"/expect", ""}, {"/nodes/users", ""}, {"/nodes/ingress", ""}, {"/until", until}};
}

TEST_CASE("pods that fit on no node have never started, and the cause has the sum", "[kubernetes][health]") {
  const Played run("never_runs.yaml", {{"/until", "90s"}});
  CHECK(run.health().status == HealthStatus::down);
  CHECK(run.trial.failed_to_start());
  const HealthPeriod period = run.period("no pod ready");
  CHECK(period.symptom == "deployment/till has 0 of 2 pods ready");
  CHECK_THAT(period.cause, ContainsSubstring("3 Insufficient cpu") &&
                               ContainsSubstring("it requests cpu 5, and the largest node has 4"));
}

TEST_CASE("a single replica is down for six minutes, on whichever node it runs", "[kubernetes][health]") {
  const Played run("one_replica.yaml");
  CHECK(run.health().status == HealthStatus::down);
  CHECK_FALSE(run.trial.failed_to_start());
  const HealthPeriod period = run.period("no endpoints");
  CHECK(period.subject == "service/till");
  CHECK(period.length() > 340s);
  CHECK(period.length() < 365s);
  CHECK_THAT(period.cause, ContainsSubstring("only one replica") && ContainsSubstring("tolerationSeconds (300 s)"));
}

TEST_CASE("a command that fails is a finding", "[kubernetes][health]") {
  const Played run("failed_command.json");
  CHECK(run.health().status == HealthStatus::degraded);
  const HealthPeriod period = run.period("command failed");
  CHECK_THAT(period.symptom, ContainsSubstring("kubectl set image deployment/wbe"));
  CHECK_THAT(period.cause, ContainsSubstring("not found"));
  CHECK(period.from / 1s == 60);
}

TEST_CASE("a stuck rollout names the rule that keeps its pod Pending", "[kubernetes][health]") {
  const HealthPeriod period = Played("rollout_deadlock.json").period("rollout stuck");
  CHECK(period.alarm);
  CHECK_THAT(period.cause,
             ContainsSubstring("podAntiAffinity") && ContainsSubstring("maxUnavailable (25% of 3) rounds down to 0"));
}

TEST_CASE("Jobs that pile up are named as the holders of all CPU", "[kubernetes][health]") {
  const Played run("cron_pile_up.json", {{"/until", "22min"}, {"/expect", ""}});
  CHECK(run.period("job hangs").alarm);
  CHECK_THAT(run.period("rollout stuck").cause, ContainsSubstring("cronjob/report holds 10 of the cluster's 12") &&
                                                    ContainsSubstring("concurrencyPolicy"));
}

TEST_CASE("a Service without endpoints names the mistake in the manifests", "[kubernetes][health]") {
  const auto cause = [](const char* name, const char* until) {
    const Played run(name, without_clients(until));
    CHECK(run.health().status == HealthStatus::down);
    return run.period("no endpoints").cause;
  };
  CHECK_THAT(cause("memory_limit.json", "60s"), ContainsSubstring("it needs 200 MiB and its limit is 128Mi"));
  CHECK_THAT(cause("selector_typo.json", "60s"),
             ContainsSubstring("app=wbe, matches no pod; the pods of deployment/web have app=web"));
  CHECK_THAT(cause("wrong_target_port.json", "60s"), ContainsSubstring("the targetPort of service/web"));
  CHECK_THAT(cause("slow_start.json", "120s"),
             ContainsSubstring("it needs 45 s to start, and its livenessProbe allows at most 30 s"));
  CHECK_THAT(cause("all_on_one_node.json", "120s"),
             ContainsSubstring("all 3 replicas of deployment/web are on one node"));
}

TEST_CASE("a CPU limit that throttles is given as a cause", "[kubernetes][health]") {
  CHECK_THAT(Played("cpu_limit.json", {{"/until", "60s"}}).period("short of CPU").cause,
             ContainsSubstring("the CPU limit of 200m") &&
                 ContainsSubstring("20 ms of work in every 100 ms, and a request needs 30 ms"));
}

TEST_CASE("a start, a rollout and a scaling are no alarm, however slow the containers are", "[kubernetes][health]") {
  for (const char* request :
       {R"({"set_image": {"object": "deployment/web", "image": "web:2"}})",
        R"({"rollout_restart": {"object": "deployment/web"}})",
        R"({"scale": {"object": "deployment/web", "replicas": 9}})", R"({"drain": {"object": "n1"}})"})
    for (const char* start : {"1s", "40s"}) {
      const Played run("failed_command.json",
                       {{"/faults/0/request", request},
                        {"containers/0/readinessProbe", R"({"tcpSocket": {"port": 80}})"},
                        {"/nodes/you/config/images", std::string(R"([{"name": "web", "start": ")") + start + "\"}]"},
                        {"/expect", ""},
                        {"/until", "200s"}});
      INFO(request << " " << start << ": " << health_line(run.health()));
      CHECK(run.health().status == HealthStatus::healthy);
    }
}

TEST_CASE("a rollout of slow containers without a readiness probe is an outage", "[kubernetes][health]") {
  const Played run("costly_start.json", {{"/faults/0/at", "80s"}, {"/until", "160s"}});
  CHECK(run.health().status == HealthStatus::down);
  CHECK_THAT(run.period("no pod ready").cause, ContainsSubstring("it needs 60 s to start, and has no readinessProbe"));
}

TEST_CASE("a run that ends before any pod can be ready has no verdict", "[kubernetes][health]") {
  CHECK(Played("one_replica.yaml", {{"/until", "3s"}}).health().status == HealthStatus::unknown);
}

TEST_CASE("the probe names what a lesson's cured twin changes", "[kubernetes][health]") {
  CHECK_THAT(Played("vanished_label").period("no node selected").cause,
             ContainsSubstring("nodeSelector") && ContainsSubstring("node-role.kubernetes.io/master"));
  CHECK_THAT(Played("preemption_chain").period("no pod ready").cause, ContainsSubstring("priorityClassName"));
  CHECK_THAT(Played("webhook_lockout").period("no pod ready").cause, ContainsSubstring("webhook"));
  CHECK_THAT(Played("readiness_cascade").period("no endpoints").cause, ContainsSubstring("/health/db"));
}

TEST_CASE("cured lessons raise no alarm", "[kubernetes][health]") {
  long_pass_only("it plays whole lessons");
  for (const char* name : {"vanished_label_cured", "webhook_lockout_cured", "healthy_nodes_evicted_cured",
                           "delete_herd_cured", "five_second_dns_cured"}) {
    const Played run(name);
    INFO(name << ": " << health_line(run.health()));
    CHECK(run.health().status == HealthStatus::healthy);
  }
}

TEST_CASE("resolve_once in a pod is a caveat about health", "[kubernetes][health]") {
  const Scenario scenario = cases::load_case("sticky_connection.json");
  REQUIRE(scenario.caveats.size() == 1);
  CHECK(scenario.caveats[0].health);
  CHECK_THAT(scenario.caveats[0].text, ContainsSubstring("resolve_once"));
  CHECK(cases::load_case("sticky_connection.json", {{"resolve_once", "false"}}).caveats.empty());
}

}  // namespace
}  // namespace netsplit::kubernetes::probe_test
