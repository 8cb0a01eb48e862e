#include "tests/protocols/kubernetes/workloads_lab.h"

namespace netsplit::kubernetes::workloads_faults_test {

using namespace lab;

std::int64_t writes_of(const Cluster& c) {
  const Loops& l = c.role<ControllerManager>("cm").loops;
  return l.replica_sets.queue.writes + l.deployments.queue.writes + l.stateful_sets.queue.writes +
         l.daemon_sets.queue.writes;
}

TEST_CASE("rollouts end and come to rest, though messages are lost and the controllers crash", "[kubernetes]") {
  for (const std::uint64_t seed : {1u, 2u, 3u}) {
    CAPTURE(seed);
    Cluster c({.nodes = usual_nodes(3),
               .rest = R"("network": {"default": {"latency": {"uniform": ["1ms", "20ms"]}, "loss": 0.01}})",
               .seed = seed});
    const auto apply = [&](const std::string& image) {
      for (const Kind kind : {Kind::deployment, Kind::stateful_set, Kind::daemon_set})
        c.send({Verb::apply, Ref(workload(kind, std::string(names_of(kind).short_name), 3, pod_with(image)))});
    };
    c.run_until(20s);
    apply("v1");
    c.run_for(1min);
    apply("v2");
    c.run_for(ms(1000 * static_cast<std::int64_t>(seed))).world.apply(command::Crash{c.world.find("cm")});
    c.run_for(1s).world.apply(command::Restart{c.world.find("cm")});
    c.run_for(5min);
    const std::vector<Ref> pods = c.all(Kind::pod);
    CHECK(pods.size() == 9);
    for (const Ref& pod : pods) CHECK((is_healthy(*pod) && Workloads::image_in(*pod) == "v2"));
    CHECK(workload_status(*c.find(Kind::deployment, "deploy")).reason == "NewReplicaSetAvailable");
    CHECK(workload_status(*c.find(Kind::stateful_set, "sts")).updated == 3);
    CHECK(workload_status(*c.find(Kind::daemon_set, "ds")).available == 3);
    const std::int64_t writes = writes_of(c);
    CHECK(writes_of(c.run_for(1min)) <= writes);  // fewer if it has lost its lease
  }
}

}  // namespace netsplit::kubernetes::workloads_faults_test
