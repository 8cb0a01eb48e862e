#include <catch2/catch_test_macros.hpp>
#include <string>
#include <string_view>

#include "tests/protocols/kubernetes/drill/manifests.h"

namespace netsplit::kubernetes::drill_test {
namespace {

Application model_of(const std::string& text, std::string_view risks = {}) {
  const auto begun = drill::DrillSearch::begin({.files = {{"app.yaml", text}}}, risks_in(risks));
  if (const auto* error = std::get_if<InputError>(&begun)) FAIL(error->line());
  return std::get<0>(begun)->report().application;
}

std::string_view kind_of(const App& app, std::string_view risks = {}) {
  return model_of(app.text(), risks).workloads.at(0).kind_name();
}

}  // namespace

TEST_CASE("a workload's kind comes from the user, from its manifest, or from its image", "[drill]") {
  CHECK(kind_of({}) == "stateless");
  CHECK(kind_of({.replicas = 1}) == "unknown");
  CHECK(kind_of({.replicas = 1, .image = "nginx"}) == "stateless");
  CHECK(kind_of({.replicas = 1, .image = "nginx", .spec = "strategy: {type: Recreate}"}) == "singleton");
  CHECK(kind_of({.replicas = 1, .container = "lifecycle: {preStop: {sleep: {seconds: 5}}}"}) == "stateless");
  CHECK(kind_of({.replicas = 1, .container = "env: [{name: STORAGE, value: in-memory}]"}) == "singleton");
  CHECK(kind_of({.replicas = 1, .container = "args: [--leader-elect]"}) == "leader-elected");
  CHECK(kind_of({.replicas = 1, .container = "args: [--leader-elect=false]"}) == "singleton");
  CHECK(kind_of({.replicas = 1, .container = "args: [--disable-leader-election]"}) == "singleton");
  CHECK(kind_of({.replicas = 1, .container = "args: [--leader-election-namespace=x]"}) == "unknown");
  CHECK(kind_of({.replicas = 1, .image = "nicolaka/netshoot", .service = ""}) == "tool");
  CHECK(kind_of({.kind = "StatefulSet", .has_disk = true}) == "store");
  CHECK(kind_of({.container = "env: [{name: SQLITE_DATABASE, value: own}]"}) == "store");
  CHECK(kind_of({.kind = "StatefulSet", .container = "args: ['server.1=a-0.a:2888:3888']"}) == "quorum-member");
  CHECK(kind_of({.container = "env: [{name: STORAGE, value: /data/dev.sqlite}]"}) == "store");
  CHECK(kind_of({.kind = "StatefulSet", .image = "zookeeper"}) == "quorum-member");
  CHECK(kind_of({.kind = "StatefulSet", .replicas = 1, .image = "zookeeper"}) == "store");
  CHECK(kind_of(
            {.kind = "StatefulSet", .image = "elasticsearch", .container = "env: [{name: node.roles, value: data}]"}) ==
        "store");
  CHECK(kind_of({.kind = "StatefulSet", .container = "env: [{name: DB_REPLICATION_MODE, value: slave}]"}) ==
        "primary-with-replicas");

  CHECK(kind_of({.replicas = 1, .image = "redis"}, "workloads: {deployment/a: stateless}") == "stateless");
  CHECK(kind_of({.replicas = 1}, "workloads: {'*': stateless, deployment/a: unknown}") == "stateless");
  CHECK(kind_of({.replicas = 1, .image = "redis"}, "workloads: {'*': stateless}") == "store");
  CHECK(kind_of({.kind = "StatefulSet", .replicas = 1}, "workloads: {'*': stateless}") == "unknown");
}

TEST_CASE("a Service's purpose comes from what leads to it, and from what it selects", "[drill]") {
  const auto purpose = [](const std::string& fields, const std::string& besides = {}, std::string_view risks = {}) {
    return model_of(App::object("v1", "Service", "s", fields) + App{.kind = "StatefulSet"}.text() + besides, risks)
        .services.at(0)
        .purpose_name();
  };
  const std::string plain = "selector: {app: a}, ports: [{port: 8080}]";
  CHECK(purpose(plain) == "internal");
  CHECK(purpose(plain, "", "services: {service/s: metrics}") == "metrics");
  CHECK(purpose(plain + ", type: NodePort") == "entry");
  CHECK(purpose(plain, App::object("networking.k8s.io/v1", "Ingress", "i",
                                   "defaultBackend: {service: {name: s, port: {number: 8080}}}")) == "entry");
  CHECK(purpose(plain, App::object("gateway.networking.k8s.io/v1", "HTTPRoute", "r",
                                   "parentRefs: [{name: g}], rules: [{backendRefs: [{name: s, port: 8080}]}]")) ==
        "entry");
  CHECK(purpose(plain + ", clusterIP: None") == "peers");
  CHECK(purpose("selector: {app: a}, ports: [{name: http-metrics, port: 8080}]") == "metrics");
  CHECK(purpose("selector: {statefulset.kubernetes.io/pod-name: a-2}, ports: [{port: 8080}]") == "one-pod");
  CHECK(purpose("selector: {statefulset.kubernetes.io/pod-name: a-3}, ports: [{port: 8080}]") == "internal");
}

TEST_CASE("the written model keeps the user's lines, and reads back as the same model", "[drill]") {
  const std::string text = App{.replicas = 1}.text() + App{.name = "b", .kind = "StatefulSet", .image = "etcd"}.text();
  for (const std::string earlier : {"", "accept: [x]  # why", "---\nworkloads: {deployment/a: tool}\n",
                                    "version: 2\nworkloads:\n    deployment/a: tool\n"}) {
    const Application before = model_of(text, earlier);
    const std::string file = drill::with_application(earlier, before);
    INFO(file);
    CHECK(file.find(earlier) != std::string::npos);
    CHECK(risks_in(file).statements.size() == 4);
    CHECK(model_of(text, file).workloads[0].kind == before.workloads[0].kind);
    CHECK(drill::with_application(file, before) == file);
  }
  for (const char* bad : {"version: 3", "workloads: {deployment/a: stateles}", "services: [a]"})
    CHECK(std::holds_alternative<InputError>(drill::read_accepted_risks(bad)));
}

TEST_CASE("only workloads that share something are simulated together", "[drill]") {
  const auto slices = [](const std::string& besides) {
    return std::get<drill::Plan>(
               drill::plan_drill({.files = {{"app.yaml", App{.replicas = 1}.text() +
                                                             App{.name = "b", .replicas = 1}.text() + besides}}}))
        .slices.size();
  };
  CHECK(slices("") == 2);
  CHECK(slices(App::object("v1", "ResourceQuota", "q", "hard: {pods: 2}")) == 1);
  CHECK(slices(App::object("policy/v1", "PodDisruptionBudget", "both", "selector: {}, minAvailable: 1")) == 1);
  CHECK(slices(
            "---\n{apiVersion: v1, kind: Node, metadata: {name: w}, status: {allocatable: {cpu: 4, memory: 8Gi}}}\n") ==
        1);
}

}  // namespace netsplit::kubernetes::drill_test
