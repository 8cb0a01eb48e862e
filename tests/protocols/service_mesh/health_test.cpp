#include <fmt/ranges.h>

#include <catch2/catch_test_macros.hpp>

#include "core/protocols/parts/advice/family_tables.h"
#include "core/protocols/parts/advice/remedies.h"
#include "core/scenario/document/document.h"
#include "core/search/why/suspects.h"
#include "tests/protocols/probed_run.h"
#include "tests/protocols/service_mesh/meshed.h"

namespace netsplit::service_mesh::health_test {
namespace {

std::string slow(std::string_view time) {
  return fmt::format(
      R"({{"name": "api1..api4", "role": "service", "config": {{"steps": [{{"do": "wait", "time": "{}"}}]}}}})", time);
}
std::string weighted(std::string_view subset, int weight) {
  return object("VirtualService", "api",
                fmt::format(R"("hosts": ["api"], "http": [{{"route": [
      {{"destination": {{"host": "api", "subset": "v1"}}, "weight": {}}}, {{"destination": {{"host": "api", "subset": "{}"}}, "weight": {}}}]}}])",
                            100 - weight, subset, weight));
}

advice::Remedy remedy_named(const Shop& shop, std::string_view words) {
  const Scenario scenario = loaded_or_fail(shop.text());
  const auto remedies = advice::Remedies(scenario.document().system(), scenario.spec).of(rule_table());
  for (const advice::Remedy& remedy : remedies)
    if (remedy.change.text().find(words) != std::string::npos) return remedy;
  FAIL("no remedy: " << words);
  return {};
}

/// The run is bad, the probe says these words, and the remedy makes it healthy.
void check_cured(const Shop& shop, std::string_view cause, std::string_view remedy) {
  INFO(remedy);
  const ProbedRun run(shop.text());
  CHECK(run.health().is_bad());
  CHECK(mentions(run.alarms() + run.causes(), cause));
  LoadOptions options;
  for (const Edit& change : remedy_named(shop, remedy).patch) options.settings.push_back(setting_of(change));
  CHECK(ProbedRun(load_scenario(shop.text(), "cured", options)).health().status == HealthStatus::healthy);
}

}  // namespace

TEST_CASE("a rule for a Service that no node belongs to makes health unknown", "[service_mesh]") {
  const auto caveats = [](const std::string& object) { return loaded_or_fail(Shop{.mesh = object}.text()).caveats; };
  CHECK(caveats(api_route(R"("timeout": "1s")")).empty());
  const auto route = caveats(object(
      "VirtualService", "r", R"("hosts": ["reviews"], "http": [{"route": [{"destination": {"host": "reviews"}}]}])"));
  REQUIRE(route.size() == 1);
  CHECK((route[0].health && mentions(route[0].text, "no node of this scenario")));
  CHECK(caveats(object("DestinationRule", "r", R"("host": "apj")")).size() == 1);
}

TEST_CASE("the probe names the rule behind each failure, and a remedy undoes it", "[service_mesh]") {
  const std::string versions(kVersions);
  check_cured({.mesh = api_policy(R"("outlierDetection": {"consecutive5xxErrors": 5})"), .api = with_one_bad(7)},
              "1 of 8 hosts would be more than the maxEjectionPercent of 10", "maxEjectionPercent to 50");
  check_cured({.api = with_one_bad(3)}, "api4 answers 500, and no outlierDetection ejects it", "eject endpoints");
  check_cured({.api = with_one_bad(3), .control_plane = R"(, "product": "linkerd")", .until = "60s"},
              "no failure accrual", "eject endpoints");
  check_cured({.mesh = weighted("v2", 50), .control_plane = versions}, "which no DestinationRule defines",
              "missing subsets");
  check_cured({.mesh = subsets() + ',' + weighted("v2", 20), .api = with_one_bad(3), .control_plane = versions},
              "api4 answers 500", "highest weight");
  check_cured({.mesh = api_route(R"("timeout": "100ms")"), .api = slow("200ms")}, "has a timeout of 100ms",
              "four times as long");
  check_cured({.mesh = api_route(R"("fault": {"delay": {"fixedDelay": "7s", "percentage": {"value": 50}}})")},
              "injects a delay of 7s", "injected faults");
  check_cured({.mesh = api_policy(R"("connectionPool": {"http": {"http2MaxRequests": 1}})"), .api = slow("200ms")},
              "allows 1 at once (http2MaxRequests)", "connection pools");
  check_cured({.mesh = strict() + ',' + api_policy(R"("tls": {"mode": "DISABLE"})")}, "turns TLS off", "choice of TLS");
  check_cured({.mesh = strict(), .control_plane = R"(, "workloads": [{"nodes": "web", "proxy": "none"}])"},
              "sends plaintext", "PERMISSIVE");
  check_cured({.mesh = object("AuthorizationPolicy", "nothing", R"("selector": {"matchLabels": {"app": "api"}})")},
              "AuthorizationPolicy default/nothing", "dry run");
  check_cured({.control_plane = R"(, "issuer_expires": "10s")"}, "the issuer's own certificate", "renew the issuer");
  check_cured({.control_plane = R"(, "certificate_lifetime": "1min")",
               .faults = R"({"at": "5s", "do": "crash", "node": "istiod"})",
               .until = "80s"},
              "is down", "30 days");
}

TEST_CASE("a mistake that few requests meet is still an alarm", "[service_mesh]") {
  const ProbedRun run(
      Shop{.mesh = subsets() + ',' + weighted("v3", 1), .control_plane = std::string(kVersions), .until = "60s"}
          .text());
  CHECK(mentions(run.alarms(), "(503 NC): VirtualService default/api, spec.http[0] leads to the subset v3 of api"));
}

TEST_CASE("a mesh is not called healthy if no call passed it, or while its certificates are not renewed",
          "[service_mesh]") {
  CHECK(ProbedRun(Shop{}.text()).health().status == HealthStatus::healthy);
  CHECK(ProbedRun(Shop{.control_plane = R"(, "inject": "none")"}.text()).health().status == HealthStatus::unknown);
  CHECK(ProbedRun(Shop{.control_plane = R"(, "certificate_lifetime": "4min", "aged_certificates": false)",
                       .faults = R"({"at": "5s", "do": "crash", "node": "istiod"})",
                       .users = R"("rate": 5)",
                       .until = "3min"}
                      .text())
            .health()
            .status == HealthStatus::unknown);
}

TEST_CASE("after a timeout at the caller, the destination's proxy logs no status", "[service_mesh]") {
  MeshRun run{Shop{.mesh = api_route(R"("timeout": "100ms")"), .api = slow("200ms")}};
  const Outcome logged = run.until(5s).proxies("api1").log.entries.back().outcome;
  CHECK(logged.status == 0);
  CHECK(logged.flags() == "DC");
}

TEST_CASE("a file that was not applied makes health unknown", "[service_mesh]") {
  const ProbedRun run(
      Shop{.faults = R"({"at": "2s", "do": "tell", "node": "istiod", "request": {"apply": {"file": "typo"}}})"}.text());
  CHECK(run.health().status == HealthStatus::unknown);
}

TEST_CASE("a remedy is a merge patch to the user's object", "[service_mesh]") {
  const Shop shop{.mesh = api_policy(R"("tls": {"mode": "DISABLE"}, "outlierDetection": {"interval": "5s"})")};
  const std::string header =
      "apiVersion: networking.istio.io/v1\nkind: DestinationRule\nmetadata:\n  name: api\nspec:\n  trafficPolicy:\n";
  CHECK(fmt::to_string(fmt::join(remedy_named(shop, "to 50").lines, "\n")) ==
        header + "    outlierDetection:\n      maxEjectionPercent: 50");
  CHECK(fmt::to_string(fmt::join(remedy_named(shop, "choice of TLS").lines, "\n")) == header + "    tls: null");
  const Shop only_tls{.mesh = api_policy(R"("tls": {"mode": "DISABLE"})")};
  CHECK(fmt::to_string(fmt::join(remedy_named(only_tls, "choice of TLS").lines, "\n")) == header + "    tls: null");
}

TEST_CASE("a remedy does not overwrite values that the scenario has not kept", "[service_mesh]") {
  const Shop shop{
      .mesh = api_route(R"x("corsPolicy": "(not kept)", "timeout": "1s", "fault": {"abort": {"httpStatus": 503}})x")};
  const std::string header = "# for kubectl patch --type json: VirtualService default/api";
  CHECK(remedy_named(shop, "injected faults").lines ==
        std::vector<std::string>{header, R"(- {"op": "remove", "path": "/spec/http/0/fault"})"});
  CHECK(remedy_named(shop, "four times").lines ==
        std::vector<std::string>{header, R"(- {"op": "replace", "path": "/spec/http/0/timeout", "value": "4s"})"});
}

TEST_CASE("a suspect setting changes the rules of the run", "[service_mesh]") {
  Scenario scenario = loaded_or_fail(Shop{.mesh = api_route(R"("timeout": "100ms")"), .api = slow("200ms")}.text());
  search::Evidence evidence(scenario, {}, scenario.until);
  while (!evidence.advance(1'000'000)) {}
  const auto suspects = search::suspicions_of(evidence);
  const auto timeout = std::find_if(suspects.begin(), suspects.end(), [](const search::Suspicion& s) {
    return s.suspect.what.text() == "a timeout in VirtualService api is shorter than the answers take";
  });
  REQUIRE(timeout != suspects.end());
  timeout->suspect.otherwise(scenario.spec);
  World world(scenario.spec);
  world.run_until(5s);
  CHECK(world.instrument<Agent>(world.find("web"))->proxies().log.tallies.at({"default", "api"}).failures.empty());
}

}  // namespace netsplit::service_mesh::health_test
