// A mesh in a Kubernetes cluster, and the import that makes one.
#include <catch2/catch_test_macros.hpp>

#include "core/protocols/importer.h"
#include "core/search/cure/candidates.h"
#include "tests/protocols/probed_run.h"
#include "tests/protocols/service_mesh/meshed.h"

namespace netsplit::service_mesh::pods_test {
namespace {

std::string workload(std::string_view name, int replicas, std::string_view annotations = {}) {
  return fmt::format(R"(apiVersion: apps/v1
kind: Deployment
metadata: {{name: {0}}}
spec:
  replicas: {1}
  selector: {{matchLabels: {{app: {0}}}}}
  template:
    metadata: {{labels: {{app: {0}, version: v1}}, annotations: {{{2}}}}}
    spec: {{serviceAccountName: {0}-account, containers: [{{name: app, image: {0}}}]}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{name: {0}-account}}
---
apiVersion: v1
kind: Service
metadata: {{name: {0}}}
spec: {{selector: {{app: {0}}}, ports: [{{name: http, port: 80}}]}}
---
)",
                     name, replicas, annotations);
}

/// The pods of web call those of api.
struct Pods {
  std::string mesh = {};
  std::string faults = {};
  std::string web_annotations = {};

  std::string text() const {
    return fmt::format(R"({{"version": 1, "until": "60s", "network": {{"default": {{"latency": "1ms"}}}}, "nodes": [
      {{"name": "etcd", "role": "kubernetes.etcd"}}, {{"name": "api", "role": "kubernetes.api_server"}},
      {{"name": "controllers", "role": "kubernetes.controller_manager"}}, {{"name": "scheduler", "role": "kubernetes.scheduler"}},
      {{"name": "n1", "role": "kubernetes.node"}},
      {{"name": "you", "role": "kubernetes.kubectl", "config": {{"manifests": {},
        "images": [{{"name": "web", "steps": [{{"do": "call", "name": "api"}}]}}]}}}},
      {{"name": "istiod", "role": "mesh.control_plane", "config": {{"mesh": [{}]}}}},
      {{"name": "door", "role": "mesh.gateway", "config": {{"kind": "caller", "host": "web"}}}},
      {{"name": "users", "role": "service.client", "config": {{"servers": "door", "rate": 20, "start": "15s"}}}}], "faults": [{}]}})",
                       quoted_json(workload("web", 1, web_annotations) + workload("api", 3)), mesh, faults);
  }
};

std::size_t api_endpoints(const MeshRun& run) {
  return run.proxies("n1").snapshot->services.at({"default", "api"}).endpoints.size();
}
std::string scale_at(std::string_view at) {
  return fmt::format(
      R"({{"at": "{}", "do": "tell", "node": "you", "request": {{"scale": {{"object": "deployment/api", "replicas": 5}}}}}})",
      at);
}

/// Imports the files one after the other, as the page does.
Expected<Imported> imported(const std::vector<std::string>& files) {
  Imported all{constant_datum(std::get<Scenario>(load_builtin("kubernetes/your_manifests")).text)};
  for (const std::string& file : files) {
    auto result = import_file(*importer_for(file), all.scenario, file);
    if (std::holds_alternative<InputError>(result)) return result;
    all = std::get<Imported>(std::move(result));
  }
  return all;
}
std::string scenario_of(const std::vector<std::string>& files) {
  const Expected<Imported> result = imported(files);
  if (const auto* error = std::get_if<InputError>(&result)) FAIL(error->line());
  return printed(std::get<Imported>(result).scenario);
}
HealthStatus status_of(const std::vector<std::string>& files) { return ProbedRun(scenario_of(files)).health().status; }

}  // namespace

TEST_CASE("the calls between pods pass their proxies, with the identity of their service account", "[service_mesh]") {
  const auto only_from = [](std::string_view account) {
    return strict() + ',' +
           object("AuthorizationPolicy", "api",
                  fmt::format(R"("selector": {{"matchLabels": {{"app": "api"}}}},
        "rules": [{{"from": [{{"source": {{"principals": ["cluster.local/ns/default/sa/{}"]}}}}]}}])",
                              account));
  };
  MeshRun allowed(Pods{.mesh = only_from("web-account")}.text());
  CHECK(allowed.to_end().tally("n1").encrypted > 800);
  CHECK(allowed.tally("n1").failures.empty());
  CHECK(MeshRun(Pods{.mesh = only_from("web")}.text()).to_end().failures(Failure::denied, "n1") > 800);
  const Pods opted_out{.mesh = strict(), .web_annotations = "sidecar.istio.io/inject: 'false'"};
  CHECK(MeshRun(opted_out.text()).to_end().failures(Failure::plaintext_refused, "n1") > 800);
}

TEST_CASE("proxies follow the pods of a Service, and no new pod becomes ready without the control plane",
          "[service_mesh]") {
  CHECK(api_endpoints(MeshRun(Pods{.faults = scale_at("20s")}.text()).until(25s)) == 5);
  const Pods cluster{.faults = R"({"at": "18s", "do": "crash", "node": "istiod", "for": "25s"}, )" + scale_at("20s")};
  MeshRun run(cluster.text());
  CHECK(api_endpoints(run.until(42s)) == 3);
  CHECK(api_endpoints(run.to_end()) == 5);
  CHECK(run.tally("n1").failures.empty());
  CHECK(mentions(ProbedRun(cluster.text()).causes(), "gets no certificate: the control plane istiod is down"));
}

TEST_CASE("a pod that has ended refuses connections, and Istio tries another", "[service_mesh]") {
  MeshRun run(Pods{.faults = R"({"at": "18s", "do": "crash", "node": "istiod"},
      {"at": "20s", "do": "tell", "node": "you", "request": {"scale": {"object": "deployment/api", "replicas": 2}}})"}
                  .text());
  CHECK(run.to_end().tally("n1").retries > 100);
  CHECK(run.tally("n1").failures.empty());
}

TEST_CASE("manifests and routes load together, in one file or in either order", "[service_mesh]") {
  const std::string app = workload("api", 2);
  const std::string good = api_route(R"("timeout": "1s")");
  const std::string bad = api_route(R"("fault": {"abort": {"httpStatus": 503, "percentage": {"value": 50}}})");
  CHECK(status_of({app, good}) == HealthStatus::healthy);
  for (const std::vector<std::string>& files : {std::vector{app, bad}, {bad, app}, {app + bad}, {app, good, bad}})
    CHECK(mentions(ProbedRun(scenario_of(files)).alarms(), "injects this error"));
  CHECK(status_of({app, bad, good}) == HealthStatus::healthy);
}

TEST_CASE("a missing subset is the first warning, in either order of the files", "[service_mesh]") {
  const std::string app = workload("api", 2) + subsets();
  const std::string route = object("VirtualService", "api", R"("hosts": ["api"], "http": [
      {"route": [{"destination": {"host": "a.far.svc.cluster.local"}}], "match": [{"uri": {"prefix": "/far"}}]},
      {"route": [{"destination": {"host": "api", "subset": "v3"}}]}])");
  for (const std::vector<std::string>& files : {std::vector{app, route}, {route, app}})
    CHECK(mentions(loaded_or_fail(scenario_of(files)).caveats.at(0).text, "defines the subset \"v3\""));
}

TEST_CASE("the cause of a hidden subset names exportTo", "[service_mesh]") {
  const ProbedRun run(scenario_of(
      {workload("api", 2),
       object("DestinationRule", "api", R"("host": "api", "exportTo": ["."], "subsets": [{"name": "all"}])"),
       object("VirtualService", "edge", R"("hosts": ["a.example"], "gateways": ["edge"],
              "http": [{"route": [{"destination": {"host": "api", "subset": "all"}}]}])")}));
  CHECK(mentions(run.alarms(), "whose DestinationRule does not reach the caller's namespace (exportTo)"));
  CHECK_FALSE(mentions(run.alarms(), "no DestinationRule defines"));
}

TEST_CASE("an import is no all-clear for rules that got no request, or that are not modelled", "[service_mesh]") {
  const std::string app = workload("api", 2);
  CHECK(status_of({api_route(R"("timeout": "1s")")}) != HealthStatus::healthy);
  CHECK(status_of({app, object("VirtualService", "typo",
                               R"("hosts": ["apy"], "http": [{"route": [{"destination": {"host": "api"}}]}])")}) ==
        HealthStatus::unknown);
  CHECK(
      status_of(
          {app,
           R"({"apiVersion": "networking.istio.io/v1alpha3", "kind": "EnvoyFilter", "metadata": {"name": "lua"}, "spec": {}})"}) ==
      HealthStatus::unknown);
}

TEST_CASE("an import is no all-clear for a Service that nobody may call, or for a warning", "[service_mesh]") {
  const std::string app = workload("api", 2) + workload("web", 2);
  const auto policy = [](std::string_view rules) {
    return object("AuthorizationPolicy", "api",
                  fmt::format(R"("selector": {{"matchLabels": {{"app": "api"}}}}{})", rules));
  };
  const auto from = [&](std::string_view account) {
    return policy(fmt::format(
        R"(, "rules": [{{"from": [{{"source": {{"principals": ["cluster.local/ns/default/sa/{}"]}}}}]}}])", account));
  };
  CHECK(status_of({app, from("web-account")}) == HealthStatus::healthy);
  CHECK(status_of({app, subsets()}) == HealthStatus::healthy);  // No pod is of v2, and no route asks for it.
  CHECK(status_of({app, from("web-acount")}) == HealthStatus::unknown);
  CHECK(status_of({app, policy("")}) == HealthStatus::unknown);
  CHECK(status_of({app, object("AuthorizationPolicy", "all", "")}) == HealthStatus::unknown);
}

TEST_CASE("an import is no all-clear for a gateway that may not exist, or that has no certificate", "[service_mesh]") {
  const auto edge = [](std::string_view label, std::string_view server = R"("HTTP"})") {
    return std::vector{
        workload("api", 2) + workload("door", 1),
        object(
            "Gateway", "edge",
            fmt::format(
                R"("selector": {{{}}}, "servers": [{{"hosts": ["*"], "port": {{"name": "a", "number": 80, "protocol": {}}}])",
                label, server)),
        object(
            "VirtualService", "edge",
            R"("hosts": ["a.example"], "gateways": ["edge"], "http": [{"route": [{"destination": {"host": "api"}}]}])")};
  };
  CHECK(status_of(edge(R"("istio": "ingressgateway")")) == HealthStatus::healthy);
  CHECK(status_of(edge(R"("app": "door")")) == HealthStatus::healthy);
  CHECK(status_of(edge(R"("istio": "ingresgateway")")) == HealthStatus::unknown);
  CHECK(status_of(edge(R"("app": "entrance")")) == HealthStatus::unknown);
  CHECK(status_of(edge(R"("istio": "ingress")", R"("HTTPS"}, "tls": {"credentialName": "a"})")) ==
        HealthStatus::degraded);
  const auto with_secret = edge(R"("istio": "ingress")", R"("HTTPS"}, "tls": {"credentialName": "hunter2"})");
  CHECK(scenario_of(with_secret).find("hunter2") == std::string::npos);
}

TEST_CASE("health names a test request by its host, and no cure changes the test clients", "[service_mesh]") {
  const std::string text =
      scenario_of({workload("api", 2) + workload("web", 2),
                   api_route(R"("fault": {"abort": {"httpStatus": 503, "percentage": {"value": 50}}})")});
  CHECK(mentions(ProbedRun(text).alarms(), "requests for api.default/ failed"));
  const std::vector<advice::Remedy> cures = search::candidates_for(loaded_or_fail(text));
  CHECK(!cures.empty());
  for (const advice::Remedy& cure : cures)
    for (const std::string& line : cure.lines) CHECK(!mentions(line, "mesh-tests"));
}

TEST_CASE("a route to a port that the Service lacks fails", "[service_mesh]") {
  const auto to_port = [](int port) {
    return object(
        "VirtualService", "api",
        fmt::format(
            R"("hosts": ["api"], "http": [{{"route": [{{"destination": {{"host": "api", "port": {{"number": {}}}}}}}]}}])",
            port));
  };
  CHECK(status_of({workload("api", 2), to_port(80)}) == HealthStatus::healthy);
  CHECK(mentions(ProbedRun(scenario_of({workload("api", 2), to_port(8080)})).alarms(),
                 "port 8080, which the Service api does not have"));
}

TEST_CASE("test requests wait for slow probes, and spare a deliberate refusal", "[service_mesh]") {
  std::string app = workload("api", 2);
  app.insert(app.find("image: api"), "readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 60}, ");
  CHECK(status_of({app, object("VirtualService", "api", R"("hosts": ["api"], "http": [
      {"match": [{"uri": {"prefix": "/old"}}], "directResponse": {"status": 410}},
      {"route": [{"destination": {"host": "api"}}]}])")}) == HealthStatus::healthy);
}

TEST_CASE("marks alone bring their mesh, and leave the loss of a node in the run", "[service_mesh]") {
  const std::string scenario =
      scenario_of({workload("api", 2, "linkerd.io/inject: enabled, token: hunter2") + workload("web", 2)});
  CHECK(constant_datum(scenario).at("/nodes/8/config/product").text == "linkerd");
  CHECK(constant_datum(scenario).at("/nodes/8/config/inject").text == "none");
  CHECK(constant_datum(scenario)["faults"].items.size() == 1);
  CHECK(scenario.find("hunter2") == std::string::npos);
  MeshRun run(scenario);
  CHECK(run.until(50s).tally("mesh-caller1").encrypted > 0);
  CHECK(run.proxies("mesh-caller1").log.tallies.at({"default", "web"}).encrypted == 0);
}

TEST_CASE("an import keeps no secret of a route, and refuses a mistake with its line", "[service_mesh]") {
  const std::string app = workload("api", 2);
  CHECK(scenario_of({app, api_route(R"("headers": {"request": {"set": {"authorization": "Bearer hunter2"}}})")})
            .find("hunter2") == std::string::npos);
  for (const char* fields : {R"("rewrite": {"uri": "/hook?k=hunter2"})",
                             R"("match": [{"headers": {"x-origin-verify": {"exact": "hunter2"}}}])",
                             R"("match": [{"queryParams": {"k": {"exact": "hunter2hunter2hunter2"}}}])"})
    CHECK(scenario_of({app, api_route(fields)}).find("hunter2") == std::string::npos);
  const auto result = imported(
      {app, "apiVersion: networking.istio.io/v1\nkind: VirtualService\nmetadata: {name: api}\nspec:\n  host: [api]\n"});
  REQUIRE(std::holds_alternative<InputError>(result));
  CHECK(std::get<InputError>(result).path == "line 5");
}

}  // namespace netsplit::service_mesh::pods_test
