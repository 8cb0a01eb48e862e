#include <catch2/catch_test_macros.hpp>

#include "core/protocols/parts/service/service.h"
#include "core/scenario/scenario.h"
#include "core/sim/world.h"

namespace netsplit::service::early_request_test {

TEST_CASE("a request that another core has done before the start is passed on") {
  const auto loaded = load_scenario(R"({"version": 1, "network": {"default": {"latency": "1ms"}}, "nodes": [
    {"name": "people", "role": "service.client", "config": {"servers": "shop", "rate": 200}},
    {"name": "shop", "role": "service", "cpu": {"cores": 64, "service_time": {"uniform": ["0s", "100ms"]}},
     "config": {"steps": [{"do": "call", "to": "stock"}]}},
    {"name": "stock", "role": "service"}],
    "faults": [{"at": "0.5s", "every": "1s", "times": 10, "do": "crash", "node": "shop"},
               {"at": "0.6s", "every": "1s", "times": 10, "do": "restart", "node": "shop"}]})",
                                    "test");
  World world(std::get<Scenario>(loaded).spec);
  world.run_until(10400ms);
  CHECK(world.violations().empty());
  CHECK(world.role(world.find("shop")).as<Service>()->flow.callers.front().ok > 50);
}

}  // namespace netsplit::service::early_request_test
