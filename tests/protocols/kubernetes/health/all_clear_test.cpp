// Inputs whose fault the run would not show: each is a finding, a caveat, or leaves health unknown.
#include <fmt/format.h>

#include <catch2/matchers/catch_matchers_string.hpp>

#include "core/protocols/parts/advice/family_tables.h"
#include "core/protocols/parts/advice/remedies.h"
#include "tests/protocols/kubernetes/health/cases.h"

namespace netsplit::kubernetes::all_clear_test {
namespace {

using cases::Played;
using Catch::Matchers::ContainsSubstring;
using Settings = std::vector<Setting>;

/// A Deployment and its Service behind an ingress, with clients from 30 s on. A node is lost at 60 s.
constexpr const char* kWeb = "dead_node.json";
constexpr const char* kPod = "/nodes/5/config/manifests/0/spec/template/spec";

Setting images(const char* list) { return {"/nodes/5/config/images", list}; }
Setting in_pod(const char* field, const char* value) { return {fmt::format("{}/{}", kPod, field), value}; }

Settings without_clients(Settings settings) {
  settings.insert(settings.end(), {{"/expect", ""}, {"/nodes/users", ""}, {"/nodes/ingress", ""}});
  return settings;
}

std::string caveats_with(const Settings& settings) {
  std::string lines;
  for (const InputCaveat& caveat : cases::load_case(kWeb, settings).caveats) lines += caveat.text + '\n';
  return lines;
}

bool is_cured_by(std::string_view name, Settings settings) {
  const Scenario scenario = cases::load_case(kWeb, settings);
  const auto all = advice::Remedies(scenario.document().system(), scenario.spec).of(rule_table());
  const auto remedy =
      std::find_if(all.begin(), all.end(), [&](const advice::Remedy& r) { return r.change.text().starts_with(name); });
  REQUIRE(remedy != all.end());
  for (const Edit& edit : remedy->patch) settings.push_back(setting_of(edit));
  return Played(kWeb, settings).health().status == HealthStatus::healthy;
}

TEST_CASE("a first start that a fault holds up is an outage, and a long one is no all-clear", "[kubernetes][health]") {
  const Setting slow = in_pod("containers/0/readinessProbe/initialDelaySeconds", "60");
  const Setting crash{"/faults", R"([{"at": "50s", "do": "crash", "node": "n1..n3", "for": "30s"}])"};
  const Played held(kWeb, without_clients({slow, crash}));
  CHECK(held.health().status == HealthStatus::down);
  CHECK(held.period("no pod ready").alarm);
  const Setting for_good{"/faults", R"([{"at": "50s", "do": "crash", "node": "n1..n3"}])"};
  const Played lost(kWeb, without_clients({slow, for_good}));
  CHECK(lost.health().status == HealthStatus::down);
  for (const HealthPeriod& period : lost.health().periods) CHECK_FALSE((period.alarm && period.starting));
  const Setting no_scheduler{"/faults", R"([{"at": "0s", "do": "crash", "node": "scheduler", "for": "45s"}])"};
  CHECK(Played(kWeb, without_clients({no_scheduler})).period("late start").alarm);
  CHECK_FALSE(held.trial.failed_to_start());
  CHECK(Played(kWeb, without_clients({slow, {"/faults", ""}})).health().status == HealthStatus::healthy);
  CHECK_THAT(Played(kWeb, without_clients({slow, {"/faults", ""}, {"/until", "100s"}})).health().unknown_because,
             ContainsSubstring("most of the run"));
}

TEST_CASE("a lost node does not restart the period of a start that outlasts the run", "[kubernetes][health]") {
  const Played run(kWeb, without_clients({in_pod("containers/0/readinessProbe/initialDelaySeconds", "5000")}));
  CHECK(run.period("not started yet").ongoing);
  CHECK(run.period("not started yet").from < 20s);
}

TEST_CASE("a workload that its autoscaler will shrink to one pod has not survived a lost node",
          "[kubernetes][health]") {
  const auto played = [](const char* until, const char* least) {
    return Played("autoscaled_single.yaml",
                  {{"/until", until},
                   {"manifests/0/spec/replicas", "3"},
                   {"manifests/0/spec/template/spec/tolerations",
                    R"([{"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 20}])"},
                   {"manifests/2/spec/minReplicas", least}});
  };
  CHECK_THAT(played("150s", "1").health().unknown_because, ContainsSubstring("minReplicas: 1"));
  CHECK(played("470s", "1").period("one replica left").alarm);
  CHECK(played("470s", "2").health().status == HealthStatus::healthy);
}

TEST_CASE("a CronJob that never runs is not healthy", "[kubernetes][health]") {
  const Played run("nightly_job.yaml", {{"/until", "30s"}, {"manifests/2/spec/schedule", "0 0 31 2 *"}});
  CHECK_THAT(run.period("never runs").cause, ContainsSubstring("does not exist"));
  CHECK_THAT(
      Played("nightly_job.yaml", {{"/until", "30s"}, {"manifests/2/spec/suspend", "true"}}).health().unknown_because,
      ContainsSubstring("suspend: true"));
}

TEST_CASE("steps that cannot run are caveats", "[kubernetes][health]") {
  const Setting web = images(R"([{"name": "web", "steps": [{"time": "1ms"}]}])");
  const Setting roll{
      "/faults",
      R"([{"at": "40s", "do": "tell", "node": "you", "request": {"set_image": {"object": "deployment/web", "image": "web:2"}}}])"};
  CHECK(caveats_with({web, roll}).empty());
  CHECK_THAT(caveats_with({images(R"([{"name": "wbe"}])")}), ContainsSubstring("did you mean \"web\""));
  CHECK_THAT(caveats_with({images(R"([{"name": "web:1", "steps": [{"time": "1ms"}]}])"), roll}),
             ContainsSubstring("name it \"web\" for all tags"));
  CHECK_THAT(caveats_with({images(R"([{"name": "web", "steps": [{"time": "1ms"}]}, {"name": "web:1"}])")}),
             ContainsSubstring("entries are not merged"));
  CHECK_THAT(caveats_with({web, in_pod("containers",
                                       R"([{"name": "proxy", "image": "envoy"}, {"name": "a", "image": "web"}])")}),
             ContainsSubstring("first ordinary container, proxy"));
  CHECK(caveats_with({web, in_pod("initContainers", R"([{"name": "migrate", "image": "web:1"}])")}).empty());
  CHECK_THAT(caveats_with({web, {"/nodes/5/config/manifests", R"([{"apiVersion": "batch/v1", "kind": "Job",
      "metadata": {"name": "j"}, "spec": {"template": {"spec": {"restartPolicy": "Never",
      "containers": [{"name": "a", "image": "web"}]}}}}])"}}),
             ContainsSubstring("a Job gets none"));
}

TEST_CASE("steps that did not run leave health unknown", "[kubernetes][health]") {
  const Settings calm{images(R"([{"name": "web", "steps": [{"time": "1ms"}]}])"), {"/until", "55s"}};
  CHECK(Played(kWeb, calm).health().status == HealthStatus::healthy);
  CHECK_THAT(Played(kWeb, without_clients(calm)).health().unknown_because,
             ContainsSubstring("no request has run the steps of the image \"web\""));
  const Setting other{
      "/faults",
      R"([{"at": "35s", "do": "tell", "node": "you", "request": {"set_image": {"object": "deployment/web", "image": "shop"}}}])"};
  CHECK_THAT(Played(kWeb, {calm[0], {"/until", "70s"}, other}).health().unknown_because,
             ContainsSubstring("no longer does the steps of \"web\""));
}

TEST_CASE("a pinned node, a wrong namespace and a pod on every node have remedies", "[kubernetes][health]") {
  const Settings pinned = without_clients({in_pod("nodeName", "n1")});
  CHECK_THAT(Played(kWeb, pinned).period("no pod ready").cause, ContainsSubstring("has nodeName: n1"));
  CHECK(is_cured_by("use no nodeName", pinned));
  CHECK(is_cured_by("correct the namespace",
                    without_clients({{"/nodes/5/config/manifests/0/metadata/namespace", "shop"}, {"/until", "50s"}})));
  const Settings apart = without_clients({in_pod("affinity", R"({"podAntiAffinity": {
      "requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {"matchLabels": {"app": "web"}},
      "topologyKey": "kubernetes.io/hostname"}]}})")});
  CHECK(is_cured_by("add one more node", apart));
  CHECK(is_cured_by("make the podAntiAffinity preferred", apart));
}

TEST_CASE("lasting connections that leave pods idle are a cause", "[kubernetes][health]") {
  const Played run("lasting_connections.json");
  CHECK_THAT(run.period("lasting connections").cause, ContainsSubstring("3 of its 4 pods idle"));
}

TEST_CASE("a container that ends is named as the cause of unconfirmed records", "[kubernetes][health]") {
  CHECK_THAT(Played("unflushed_producer.json").period("unflushed producer").cause, ContainsSubstring("confirm=false"));
}

}  // namespace
}  // namespace netsplit::kubernetes::all_clear_test
