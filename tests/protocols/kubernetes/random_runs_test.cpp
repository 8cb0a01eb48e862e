#include "tests/protocols/kubernetes/random_runs.h"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "core/protocols/kubernetes/monitor/rolled_out.h"
#include "core/protocols/kubernetes/node/worker_node.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "tests/thorough.h"

namespace netsplit::kubernetes::random_runs_test {

/// What is not yet as it should be in the end, by the pods themselves.
std::string unsettled(const World& world) {
  const Cache& store = world.role(world.find("etcd1")).as<Etcd>()->store;
  if (std::string rollout = unfinished_rollout(store); !rollout.empty()) return rollout;
  if (workload_status(*store.find({Kind::job, "default", "report"})).reason != "Complete")
    return "the Job is not complete";
  std::set<Uid> stored;
  std::set<Uid> web;
  for (const auto& [key, pod] : store.all(Kind::pod)) {
    if (pod->is_terminating() || (!is_finished(*pod) && !is_healthy(*pod))) return key.name + " is not healthy";
    if (is_finished(*pod)) continue;
    stored.insert(pod->uid);
    if (key.name.starts_with("web-")) web.insert(pod->uid);
  }
  std::set<Uid> running;
  for (std::size_t i = 0; i < world.nodes(); ++i)
    if (const auto* node = world.role(node_id(i)).as<WorkerNode>())
      for (const Ref& pod : node->running_pods()) running.insert(pod->uid);
  if (running != stored) return "other pods run than the store has";
  if (as_number(web.size()) != store.find({Kind::deployment, "default", "web"})->replicas)
    return "web has a wrong number of pods";
  std::set<Uid> endpoints;
  for (const auto& [key, slice] : store.all(Kind::endpoint_slice))
    for (const Endpoint& endpoint : slice->spec.as<SliceSpec>().endpoints)
      endpoints.insert(endpoint.ready ? endpoint.uid : 0);
  return endpoints == web ? "" : "the endpoints are not the pods of web";
}

TEST_CASE("a Kubernetes cluster keeps its claims under random faults, and settles afterwards",
          "[kubernetes][property]") {
  const char* asked = std::getenv("NETSPLIT_SEEDS");
  const std::uint64_t seeds = asked ? std::stoull(asked) : thorough(100, 4);
  std::uint64_t unknown = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    Rng rng = Rng::stream(seed, "kubernetes");
    const std::string text = random_cluster(rng, {});
    auto loaded = load_scenario(text, "random");
    if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
    World world(std::move(std::get<Scenario>(loaded).spec));
    world.run_until(150s);
    // A back-off can last five minutes.
    while (!unsettled(world).empty() && world.now() < 15min) world.run_until(world.now() + 10s);
    CAPTURE(seed);
    CHECK(unsettled(world) == "");
    for (const Violation& v : world.violations()) FAIL_CHECK(v.claim->name << " at " << v.at / 1ms << " ms: " << v.why);
    unknown +=
        std::any_of(world.monitors().begin(), world.monitors().end(), [](const Monitor& m) { return m.waits(); });
  }
  CHECK(unknown <= 1 + seeds / 10);
}

}  // namespace netsplit::kubernetes::random_runs_test
