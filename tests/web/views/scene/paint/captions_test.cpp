#include "web/views/scene/paint/captions.h"

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/timeline/description.h"
#include "tests/web/views/scene/running_system.h"

namespace netsplit::captions_test {

TEST_CASE("A small store shows under its name the value that the inspector has, and a large one shows none", "[full]") {
  for (
      const std::string servers :
      {R"({"name": "n1..n3", "role": "abd.server"})", R"({"name": "n1..n3", "role": "dynamo.server"})",
       R"({"name": "n1..n3", "role": "multi_leader.server"})", R"({"name": "n1..n3", "role": "time.store"})",
       R"({"name": "n1", "role": "shard.server"}, {"name": "map", "role": "shard.balancer", "config": {"shards": "n1"}},
           {"name": "router", "role": "shard.router", "config": {"balancer": "map"}})"})
    for (const int keys : {1, 30}) {
      CAPTURE(servers, keys);
      const std::string client = R"({"name": "c", "role": "kv.client", "config": {"keys": )" + std::to_string(keys);
      const RunningSystem system(
          (R"({"version": 3, "until": "20s", "nodes": [)" + servers + ", " + client + "}}]}").c_str());
      system.timeline->seek(ms(10'000));
      Standings standings;
      standings.follow(*system.timeline);
      Captions captions;
      captions.follow(system.timeline->world(), standings);
      const auto& gauges = captions.of(system.node("n1")).gauges;
      REQUIRE(gauges.empty() == (keys > 1));
      if (keys > 1) continue;
      const Described role = describe_node(system.timeline->world(), system.node("n1")).role;
      const Described& value = role.find("value")->children.at(0);
      CHECK(gauges.front().text == value.name + ": " + value.text);
    }
}

}  // namespace netsplit::captions_test
