#include "core/protocols/kubernetes/api_server.h"
#include "core/protocols/kubernetes/controller_manager.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::api_test {

using namespace lab;

TEST_CASE("an update that names an old resourceVersion is refused", "[kubernetes]") {
  Cluster c({});
  c.run_until(2s).send({Verb::create, Ref(workload(Kind::deployment, "web", 2, pod_with("web")))});
  Object read = *c.find(Kind::deployment, "web");
  REQUIRE(read.generation == 1);
  read.replicas = 3;
  c.send({Verb::update, Ref(read)});
  read.replicas = 4;
  c.send({Verb::update, Ref(read)});
  CHECK(c.find(Kind::deployment, "web")->replicas == 3);
  CHECK(c.find(Kind::deployment, "web")->generation == 2);
  CHECK(c.role<ApiServer>("api").conflicts == 1);
}

TEST_CASE("kubectl scales, and says what it did", "[kubernetes]") {
  Cluster c({.nodes = std::string(kControllers)});
  c.run_until(2s).send({Verb::create, Ref(workload(Kind::deployment, "web", 2, pod_with("web")))});
  c.type({.action = Action::scale, .object = "deploy/web", .replicas = 5});
  c.run_for(1s).type({.action = Action::scale, .object = "deploy/wbe", .replicas = 5});
  CHECK(c.run_for(1s).terminal() ==
        "$ kubectl scale deploy/web --replicas=5\ndeployment/web scaled\n"
        "$ kubectl scale deploy/wbe --replicas=5\nerror: deployments.apps \"wbe\" not found\n");
  CHECK(c.run_for(20min)
            .role<ControllerManager>("cm")
            .client.cache.find({Kind::deployment, "default", "web"})
            ->replicas == 5);
}

}  // namespace netsplit::kubernetes::api_test
