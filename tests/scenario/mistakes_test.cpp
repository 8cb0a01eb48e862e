#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/scenario/scenario.h"

namespace netsplit::mistakes_test {

/// What people write who have never seen a scenario, and what the answer has to say.
TEST_CASE("twenty mistakes that people make are explained by their likely cause", "[full]") {
  struct Mistake {
    const char* written;
    const char* right;  ///< in place of this in a scenario that runs
    const char* cause;
  };
  const std::string system = R"({
  "version": 1,
  "until": "60s",
  "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "api", "rate": 20}},
    {"name": "api", "role": "service", "config": {"steps": [{"time": "5ms"}, {"do": "write", "to": "db1..db3", "attempts": 3}]}},
    {"name": "db1..db3", "role": "raft.server"}
  ],
  "faults": [{"at": "20s", "do": "crash", "node": "db1", "for": "10s"}]
})";
  REQUIRE(std::holds_alternative<Scenario>(load_scenario(system, "system")));
  for (const Mistake& m : {
           Mistake{R"("do": "fail")", R"("do": "crash")", R"(did you mean "crash"?)"},
           Mistake{R"("do": "shutdown")", R"("do": "crash")", R"(did you mean "stop"?)"},
           Mistake{R"("do": "partition")", R"("do": "crash")", R"(did you mean "cut"?)"},
           Mistake{R"("role": "database")", R"("role": "raft.server")", R"(did you mean "raft.server"?)"},
           Mistake{R"("role": "postgres")", R"("role": "raft.server")", R"(did you mean "postgres.server"?)"},
           Mistake{R"("role": "API")", R"("role": "service")", R"(did you mean "service"?)"},
           Mistake{R"("role": "load balancer")", R"("role": "service")", R"(did you mean "load_balancer"?)"},
           Mistake{R"("role": "worker")", R"("role": "service")", R"(did you mean "queue.consumer"?)"},
           Mistake{R"("role": "kafka")", R"("role": "service")", R"(did you mean "kafka.broker"?)"},
           Mistake{R"("role": "client")", R"("role": "service.client")", R"(did you mean "service.client"?)"},
           Mistake{R"("type": "raft.server")", R"("role": "raft.server")", R"(did you mean "role"?)"},
           Mistake{R"("name": "db", "replicas": 3)", R"("name": "db1..db3")", R"(such as "db1..db3")"},
           Mistake{R"("node": "database")", R"("node": "db1")", "there are users, api, db1..db3"},
           Mistake{R"("to": "store")", R"("to": "db1..db3")", "there are users, api, db1..db3"},
           Mistake{R"("node": "db1-3")", R"("node": "db1")", R"(did you mean "db1..db3"?)"},
           Mistake{R"("duration": "10s")", R"("for": "10s")", R"(did you mean "for"?)"},
           Mistake{R"("retries": 3)", R"("attempts": 3)", R"(did you mean "attempts"?)"},
           Mistake{R"("until": 60)", R"("until": "60s")", R"(write it with its unit, such as "60s")"},
           Mistake{R"("at": "20")", R"("at": "20s")", R"(write it with its unit, such as "20s")"},
           Mistake{R"("until": 60s)", R"("until": "60s")", "a value with a unit in quotation marks"},
           Mistake{R"("version": 1)", R"("version": 1,)", "is a comma missing before it?"},
           Mistake{R"("rate": 20}}},)", R"("rate": 20}},)", "a bracket of another kind"},
           Mistake{R"(version: 1)", R"("version": 1)", "the field's name in quotation marks"},
           Mistake{R"("events": [)", R"("faults": [)", R"(did you mean "faults"?)"},
       }) {
    std::string text = system;
    REQUIRE(text.find(m.right) != std::string::npos);
    text.replace(text.find(m.right), std::string(m.right).size(), m.written);
    const auto loaded = load_scenario(text, "system");
    INFO(m.written);
    REQUIRE(std::holds_alternative<InputError>(loaded));
    INFO(std::get<InputError>(loaded).line());
    CHECK(std::get<InputError>(loaded).line().find(m.cause) != std::string::npos);
  }
}

}  // namespace netsplit::mistakes_test
