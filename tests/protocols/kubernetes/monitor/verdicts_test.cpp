// What a controller cannot know is not held against it. But the verdict says so, and what comes later is judged again.
#include "core/protocols/kubernetes/claims.h"
#include "core/search/trial.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::verdicts_test {
namespace {

constexpr std::string_view kWeb = R"(
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: app, image: "web:v1", readinessProbe: {httpGet: {path: /, port: 80}}}]}
)";

/// "cm1" leads first. Gives the claims that don't hold.
std::string verdicts(const std::string& cm1, const std::string& cm2, const std::string& faults) {
  const std::string text = fmt::format(
      R"({{"version": 1, "until": "120s", "nodes": [{{"name": "etcd", "role": "kubernetes.etcd"}},
      {{"name": "api", "role": "kubernetes.api_server", "config": {{"lag": "100ms"}}}},
      {{"name": "cm1", "role": "kubernetes.controller_manager", "config": {{{}}}}},
      {{"name": "cm2", "role": "kubernetes.controller_manager", "config": {{{}}}}},
      {{"name": "sched", "role": "kubernetes.scheduler"}}, {{"name": "n1", "role": "kubernetes.node"}},
      {{"name": "you", "role": "kubernetes.kubectl", "config": {{{}}}}}], "network": {{"default": {{"latency": "1ms"}}}},
      "faults": [{{"at": "0s", "do": "crash", "node": "cm2", "for": "10s"}}, {}]}})",
      cm1, cm2, lab::manifests(kWeb), faults);
  const auto loaded = load_scenario(text, "test");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  search::Trial trial(std::get<Scenario>(loaded), std::vector<PlacedCommand>{}, 120s);
  while (!trial.advance(100'000)) {}
  std::string all;
  for (const search::Broken& b : trial.broken()) all += "broken: " + b.claim + ". ";
  for (const std::string& claim : trial.undecided()) all += "unknown: " + claim + ". ";
  return all;
}

std::string scale(int at_ms, int replicas) {
  return fmt::format(
      R"({{"at": "{}ms", "do": "tell", "node": "you", "request": {{"scale": {{"object": "deploy/web", "replicas": {}}}}}}})",
      at_ms, replicas);
}

const std::string kLeaderDies = R"({"at": "25s", "do": "crash", "node": "cm1"}, )";
const std::string kNoExpectations = R"("mutation": "no_expectations")";
const std::string kSlowAndImpatient = R"("timeout": "1s", "kube-api-qps": 1, "kube-api-burst": 1)";

TEST_CASE("mistakes that only the second leader of the controllers makes are caught", "[kubernetes]") {
  CHECK(verdicts("", "", kLeaderDies + scale(60'000, 9)) == "");
  CHECK(verdicts("", kNoExpectations, scale(60'000, 9)) == "");
  CHECK(verdicts("", kNoExpectations, kLeaderDies + scale(60'000, 9)) == "broken: No Surplus Pods. ");
  const std::string rollout =
      R"({"at": "60s", "do": "tell", "node": "you", "request": {"set_image": {"object": "deploy/web", "image": "web:v2"}}})";
  CHECK(verdicts("", "", kLeaderDies + rollout) == "");
  CHECK(verdicts("", R"("mutation": "count_unready")", rollout) == "");
  CHECK(verdicts("", R"("mutation": "count_unready")", kLeaderDies + rollout) == "broken: Rollout Keeps Its Bounds. ");
}

TEST_CASE("pods that are made again after a timeout leave the verdict unknown, and hide no later mistake",
          "[kubernetes]") {
  const std::string deaf =
      R"({"at": "20500ms", "do": "cut", "from": "api", "to": "cm1", "one_way": true, "for": "8s"}, )";
  CHECK(verdicts(kSlowAndImpatient, "", deaf + scale(20'000, 5)) == "unknown: No Surplus Pods. ");
  const std::string later = R"(, {"at": "45s", "do": "crash", "node": "cm1"}, )" + scale(90'000, 12);
  CHECK(verdicts(kSlowAndImpatient, kNoExpectations, deaf + scale(20'000, 5) + later) == "broken: No Surplus Pods. ");
}

TEST_CASE("a new leader whose cache lacks the pods of the old one leaves the verdict unknown", "[kubernetes]") {
  const std::string stall =
      R"({"at": "20500ms", "do": "tell", "node": "api", "request": {"stall_cache": {"for": "40s"}}}, )";
  CHECK(verdicts(kSlowAndImpatient, "", kLeaderDies + stall + scale(20'000, 5)) == "unknown: No Surplus Pods. ");
}

TEST_CASE("claims about the store's history are unknown once etcd has lost it", "[kubernetes]") {
  CHECK(verdicts("", "", R"({"at": "30s", "do": "crash", "node": "etcd", "wipe_disk": true, "for": "1s"},
                              {"at": "30s", "do": "crash", "node": "api", "for": "2s"})") ==
        "broken: Caches Match The Store. unknown: Disruption Budget Kept. unknown: Rollout Keeps Its Bounds. "
        "unknown: No Surplus Pods. ");
}

TEST_CASE("an API server whose cache is ahead of an emptied etcd does not repeat its writes for ever", "[kubernetes]") {
  lab::Cluster cluster({.nodes = lab::usual_nodes(2),
                        .faults = R"({"at": "30s", "do": "crash", "node": "etcd", "wipe_disk": true, "for": "1s"})"});
  const std::uint64_t before = cluster.run_until(30s).world.steps();
  CHECK(cluster.run_until(60s).world.steps() - before < 3 * before);
}

}  // namespace
}  // namespace netsplit::kubernetes::verdicts_test
