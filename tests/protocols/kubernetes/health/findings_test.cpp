// Runs that look quiet, but must not be called healthy; and causes that name the deciding field.
#include <fmt/ranges.h>

#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/protocols/kubernetes/health/cases.h"

namespace netsplit::kubernetes::findings_test {
namespace {

using cases::Played;
using Catch::Matchers::ContainsSubstring;

/// The cause of an alarm of this kind.
std::string alarm_in(const char* name, std::string_view kind, const char* until) {
  const Played run(name, {{"/until", until}});
  INFO(name << ": " << health_line(run.health()));
  CHECK(run.period(kind).alarm);
  return run.period(kind).cause;
}

std::string unknown_in(const char* name, const char* until) {
  return Played(name, {{"/until", until}}).health().unknown_because;
}

TEST_CASE("what has not started or ended when the run ends leaves health unknown", "[kubernetes][health]") {
  CHECK_THAT(unknown_in("late_readiness.yaml", "50s"), ContainsSubstring("deployment/web has 0 of 3 pods ready"));
  CHECK_THAT(unknown_in("nightly_job.yaml", "40s"), ContainsSubstring("cronjob/backup has not run yet"));
  CHECK_THAT(unknown_in("blocked_drain.json", "60s"), ContainsSubstring("kubectl drain n1"));
  CHECK_THAT(unknown_in("lost_etcd.json", "60s"), ContainsSubstring("the control plane"));
}

TEST_CASE("the crash of an import hits a workload whose pods share one node", "[kubernetes][health]") {
  for (const char* name : {"one_zone.yaml", "pod_affinity.yaml"})
    CHECK(Played(name, {{"/until", "80s"}}).period("no pod ready").subject == "deployment/web");
}

TEST_CASE("a deleted Service or namespace is an outage", "[kubernetes][health]") {
  CHECK_THAT(alarm_in("deleted_service.json", "deleted", "80s"), ContainsSubstring("service/web was deleted"));
  CHECK_THAT(alarm_in("deleted_namespace.json", "deleted", "90s"), ContainsSubstring("was deleted"));
}

TEST_CASE("faults that leave all pods ready are findings", "[kubernetes][health]") {
  CHECK_THAT(alarm_in("memory_leak.json", "restarts", "100s"), ContainsSubstring("leaks 1500 KiB a second"));
  CHECK_THAT(alarm_in("autoscaler_typo.yaml", "autoscaler fails", "55s"), ContainsSubstring("deployment/wbe"));
  CHECK_THAT(alarm_in("autoscaler_without_request.yaml", "autoscaler fails", "55s"),
             ContainsSubstring("no resources.requests.cpu"));
  CHECK_THAT(alarm_in("zero_replicas.yaml", "no endpoints", "40s"), ContainsSubstring("scaled to 0"));
  CHECK_THAT(alarm_in("endless_job.json", "runs skipped", "250s"), ContainsSubstring("concurrencyPolicy Forbid"));
  CHECK_THAT(alarm_in("blocked_drain.json", "command does not end", "100s"), ContainsSubstring("allows no eviction"));
  CHECK_THAT(alarm_in("lost_etcd.json", "control plane stopped", "110s"), ContainsSubstring("etcd has no majority"));
}

TEST_CASE("a CronJob whose Jobs never finish is not healthy, whatever its concurrencyPolicy", "[kubernetes][health]") {
  const auto with = [](const char* policy, const char* runs_for) {
    return std::vector<Setting>{{"/until", "200s"},
                                {"/nodes/5/config/manifests/1/spec/concurrencyPolicy", policy},
                                {"/nodes/5/config/images/0/runs_for", runs_for}};
  };
  const Played replaced("endless_job.json", with("Replace", "90s"));
  CHECK(replaced.health().status == HealthStatus::degraded);
  CHECK_THAT(replaced.period("runs replaced").cause, ContainsSubstring("concurrencyPolicy Replace then deletes it"));
  CHECK(Played("endless_job.json", with("Replace", "50s")).health().status == HealthStatus::healthy);
  CHECK_THAT(Played("endless_job.json", with("Allow", "24h")).health().unknown_because,
             ContainsSubstring("no Job of cronjob/b has completed yet"));
}

TEST_CASE("an endpoint that does not answer is a cause only with clients, and names what keeps it",
          "[kubernetes][health]") {
  const auto cause_with = [](std::vector<Setting> settings) {
    settings.push_back({"/until", "80s"});
    return Played("dead_node.json", settings).period("endpoint does not answer").cause;
  };
  CHECK_THAT(cause_with({}), ContainsSubstring("until node-monitor-grace-period"));
  CHECK_THAT(cause_with({{"/nodes/5/config/manifests/1/spec/publishNotReadyAddresses", "true"}}),
             ContainsSubstring("because publishNotReadyAddresses"));
  CHECK(cause_with({{"users/config/start", "1h"}}).empty());
}

TEST_CASE("a cause names the field that decides", "[kubernetes][health]") {
  CHECK_THAT(alarm_in("missing_zone.yaml", "no pod ready", "50s"), ContainsSubstring("west"));
  CHECK_THAT(alarm_in("other_selector.yaml", "no endpoints", "40s"), ContainsSubstring("pod/web have app=web"));
  CHECK_THAT(alarm_in("paused.yaml", "no pod ready", "50s"), ContainsSubstring("paused: true"));
  CHECK_THAT(alarm_in("recreate.json", "no pod ready", "100s"), ContainsSubstring("Recreate"));
  CHECK_THAT(alarm_in("stateful_set_undo.json", "pods not ready", "130s"),
             ContainsSubstring("waits for its broken pod"));
  CHECK_THAT(alarm_in("all_nodes_lost.json", "no node selected", "130s"), ContainsSubstring("none is ready"));
  CHECK_THAT(alarm_in("memory_in_thousandths.yaml", "no pod ready", "40s"), ContainsSubstring("512Mi"));
  CHECK_THAT(alarm_in("host_port.yaml", "pods not ready", "50s"), ContainsSubstring("port 8080 (a hostPort"));
  CHECK_THAT(alarm_in("host_port.yaml", "pods not ready", "150s"),
             ContainsSubstring("3 node(s) didn't have free ports") && !ContainsSubstring("taint"));
  CHECK_THAT(alarm_in("missing_workload.yaml", "no endpoints", "40s"), ContainsSubstring("its workload is missing"));
}

TEST_CASE("a pod that a real kubelet would not start is a caveat, also after the import", "[kubernetes][health]") {
  const auto caveat = [](const char* name) {
    const Scenario scenario = cases::load_case(name);
    REQUIRE(scenario.caveats.size() == 1);
    CHECK(scenario.caveats[0].health);
    CHECK_THAT(scenario.text, !ContainsSubstring("hunter2"));
    return scenario.caveats[0].text;
  };
  CHECK_THAT(caveat("invalid_image.yaml"), ContainsSubstring("InvalidImageName"));
  CHECK_THAT(caveat("forbidden_root.yaml"), ContainsSubstring("runAsNonRoot"));
  CHECK_THAT(caveat("missing_item.yaml"), ContainsSubstring("which has no key \"b\""));
  CHECK_THAT(caveat("same_port.yaml"), ContainsSubstring("a port of another container"));
  for (const char* image : {"localhost:5000/a/b_c:V1.2", "Registry.example/web@sha256:0a1b", "nginx"})
    CHECK(cases::load_case("invalid_image.yaml", {{"containers/0/image", image}}).caveats.empty());
}

TEST_CASE("manifests that the API server refuses have failed to start", "[kubernetes][health]") {
  const Played run("refused_pod.yaml", {{"/until", "20s"}});
  CHECK(run.period("command failed").alarm);
  CHECK(run.trial.failed_to_start());
}

TEST_CASE("a start that is overdue is an alarm before the run has ended", "[kubernetes][health]") {
  const Scenario scenario = cases::load_case("missing_workload.yaml");
  World world(scenario.spec);
  HealthWatch watch(scenario.spec, scenario.until);
  const auto status_at = [&](Time moment) {
    while (watch.next_sample() <= moment) {
      world.run_until(watch.next_sample());
      watch.sample(world);
    }
    return watch.health(world, {}).status;
  };
  CHECK(status_at(10s) == HealthStatus::unknown);
  CHECK(status_at(50s) == HealthStatus::down);
}

TEST_CASE("a command that sleeps delays a start or ends a container, also after the import", "[kubernetes][health]") {
  const auto status_at = [](const char* until) {
    const cases::Played run("sleeping_init.yaml", {{"/faults", "[]"}, {"/until", until}});
    CHECK_THAT(run.scenario.text, !ContainsSubstring("hunter2"));
    return run.health().status;
  };
  CHECK(status_at("30s") == HealthStatus::unknown);
  CHECK(status_at("100s") == HealthStatus::healthy);
  CHECK_THAT(alarm_in("only_sleeps.yaml", "restarts", "55s"),
             ContainsSubstring("ends after 5 s because its command only sleeps"));
}

TEST_CASE("an unused image is a caveat, and a repeated object gets a warning", "[kubernetes][health]") {
  CHECK_THAT(cases::load_case("image_typo.json").caveats.at(0).text, ContainsSubstring("\"wbe\" of `images`"));
  CHECK(cases::load_case("stateful_set_undo.json").caveats.empty());  // Only a command names its image.
  const std::string once = cases::text_of("tests/protocols/kubernetes/health/cases/paused.yaml");
  const auto imported = import_file(kManifestImporter, cases::default_cluster(), once + "\n---\n" + once);
  CHECK_THAT(fmt::to_string(fmt::join(std::get<Imported>(imported).lines(), "\n")),
             ContainsSubstring("deployment/web more than once"));
}

}  // namespace
}  // namespace netsplit::kubernetes::findings_test
