// What is wrong with services as a whole is told in one line, with the place in the scenario.
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/scenario/scenario.h"

namespace netsplit::service::problems_test {
namespace {

std::string answer(const std::string& nodes) {
  const auto loaded = load_scenario(R"({"version": 1, "nodes": [)" + nodes + "]}", "test");
  const auto* error = std::get_if<InputError>(&loaded);
  return error ? error->line() : "fine";
}

TEST_CASE("calls that go round in a circle are refused, unless a depth ends them") {
  const auto circle = [](const std::string& more) {
    return R"({"name": "a", "role": "service", "config": {"steps": [{"time": "1ms"}, {"do": "call", "to": ["b"]}])" +
           more +
           R"(}}, {"name": "lb", "role": "load_balancer", "config": {"backends": ["a"]}},
           {"name": "b", "role": "service", "config": {"steps": [{"do": "call", "to": ["lb"]}]}})";
  };
  CHECK(
      answer(circle("")) ==
      "/nodes/0/config/steps: found calls that go round in a circle, a to b to lb to a; expected calls that come to an "
      "end, or a \"depth\" that ends them");
  CHECK(answer(circle(R"(, "depth": 4)")) == "fine");
  CHECK(answer(R"({"name": "a", "role": "service", "config": {"steps": [{"do": "call", "to": ["a"]}]}})")
            .starts_with("/nodes/0/config/steps: found calls that go round in a circle, a to a;"));
}

TEST_CASE("a circle is found through names, pools of machines and caches, too", "[full]") {
  const std::string names =
      R"({"name": "names", "role": "dns.server", "config": {"records": [{"name": "shop", "nodes": ["a"]}]}},
    {"name": "near", "role": "dns.resolver", "config": {"parent": "names"}},
    {"name": "scaler", "role": "autoscaler", "config": {"pool": ["b"], "names": "names", "name": "data"}}, )";
  const auto step = [](const char* name, const char* how) {
    return std::string(R"({"name": ")") + name + R"(", "role": "service", "config": {"steps": [{"do": "call", )" + how +
           "}]}}";
  };
  const std::string a = step("a", R"("resolver": "near", "name": "data")");
  CHECK(answer(names + a + ", " + step("b", R"("resolver": "names", "name": "shop")"))
            .starts_with("/nodes/3/config/steps: found calls that go round in a circle, a to b to a;"));
  CHECK(answer(names + a + R"(, {"name": "b", "role": "service"})") == "fine");
  CHECK(answer(step("a", R"("to": "cache")") + R"(, {"name": "cache", "role": "cdn.edge", "config": {"parent": "a"}})")
            .starts_with("/nodes/0/config/steps: found calls that go round in a circle, a to cache to a;"));
}

TEST_CASE("a name that no name server has a record of is refused where it is asked for", "[full]") {
  const std::string names = R"(, {"name": "s", "role": "service"},
    {"name": "names", "role": "dns.server", "config": {"records": [{"name": "shop", "nodes": ["s"]}, {"name": "later"}]}},
    {"name": "none", "role": "dns.server"}, {"name": "q", "role": "queue.broker"},
    {"name": "odd", "role": "dns.server", "config": {"records": [{"name": "queue", "nodes": ["q"]}]}})";
  const auto client = [&](const char* resolver, const char* name) {
    return answer(std::string(R"({"name": "c", "role": "service.client", "config": {"resolver": ")") + resolver +
                  R"(", "name": ")" + name + R"("}})" + names);
  };
  CHECK(client("names", "shop") == "fine");
  CHECK(client("names", "later") == "fine");
  CHECK(client("names", "shopp") ==
        "/nodes/0/config/name: found \"shopp\", expected a name that names has a record of: \"shop\", \"later\"");
  CHECK(client("none", "shop") ==
        "/nodes/0/config/name: found \"shop\", expected a name that none has a record of, but it has none");
  CHECK(client("s", "shop") ==
        "/nodes/0/config/resolver: found s, a service, expected one of dns.server, dns.resolver, route53.hosted_zone");
  CHECK(client("odd", "queue").starts_with("/nodes/0/config/name: found q, a queue.broker, expected one of service"));
  CHECK(
      answer(
          R"({"name": "a", "role": "service", "config": {"steps": [{"do": "call", "resolver": "names", "name": "x"}]}})" +
          names)
          .starts_with("/nodes/0/config/steps/0/name: found \"x\""));
}

TEST_CASE("two records of one name are refused", "[full]") {
  CHECK(
      answer(
          R"({"name": "names", "role": "dns.server", "config": {"records": [{"name": "a"}, {"name": "b"}, {"name": "a"}]}})") ==
      "/nodes/0/config/records/2/name: found \"a\" again, expected one record for each name");
}

TEST_CASE("a resolver that leads to no name server is refused", "[full]") {
  const auto resolver = [](const char* config) {
    return answer(
        std::string(R"({"name": "r", "role": "dns.resolver", "config": {)") + config +
        R"(}}, {"name": "q", "role": "dns.resolver", "config": {"parent": "r"}}, {"name": "s", "role": "service"})");
  };
  CHECK(resolver("") == "/nodes/0/config/parent: found nobody, expected a dns.server or another dns.resolver");
  CHECK(resolver(R"("parent": "q")") ==
        "/nodes/0/config/parent: found resolvers that lead to no dns.server, expected one at the end");
  CHECK(resolver(R"("parent": "s")") ==
        "/nodes/0/config/parent: found s, a service, expected one of dns.server, dns.resolver, route53.hosted_zone");
}

TEST_CASE("who asks somebody that never answers such questions is told so", "[full]") {
  const auto asks = [](const char* role, const char* config) {
    return answer(std::string(R"({"name": "a", "role": ")") + role + R"(", "config": {)" + config +
                  R"(}}, {"name": "s", "role": "service"}, {"name": "q", "role": "queue.broker"})");
  };
  CHECK(asks("service.client", R"("servers": ["s", "q"])")
            .starts_with("/nodes/0/config/servers: found q, a queue.broker, expected one of service, load_balancer"));
  CHECK(asks("load_balancer", R"("backends": "q")").starts_with("/nodes/0/config/backends: found q, a queue.broker"));
  CHECK(asks("cdn.reader", R"("servers": "q")").starts_with("/nodes/0/config/servers: found q, a queue.broker"));
  CHECK(asks("cdn.edge", R"("parent": "q")").starts_with("/nodes/0/config/parent: found q, a queue.broker"));
  CHECK(asks("autoscaler", R"("pool": ["s", "q"])").starts_with("/nodes/0/config/pool: found q, a queue.broker"));
  CHECK(asks("autoscaler", R"("pool": "s", "names": "s")") == "/nodes/0/config/names: found s, expected a dns.server");
  CHECK(asks("cdn.reader", R"("servers": "s", "shop": "q")")
            .starts_with("/nodes/0/config/shop: found q, a queue.broker"));
  CHECK(asks("cdn.edge", R"("parent": "s", "below": "s")") == "/nodes/0/config/below: found s, expected a cdn.edge");
  CHECK(asks("cdn.origin", R"("edges": ["s"])") == "/nodes/0/config/edges: found s, expected a cdn.edge");
  CHECK(answer(R"({"name": "r", "role": "cdn.reader"})") ==
        "/nodes/0/config/servers: found nobody, expected at least one cdn.edge");
}

TEST_CASE("whoever has nobody to call is told so") {
  CHECK(answer(R"({"name": "a", "role": "service", "config": {"steps": [{"do": "call"}]}})") ==
        "/nodes/0/config/steps/0/to: found nobody, expected at least one node, or a resolver to ask");
  CHECK(answer(R"({"name": "c", "role": "service.client"})") ==
        "/nodes/0/config/servers: found nobody, expected at least one node, or a resolver to ask");
  CHECK(answer(R"({"name": "lb", "role": "load_balancer"})") ==
        "/nodes/0/config/backends: found nobody, expected at least one node, or a resolver to ask");
}

TEST_CASE("rules for requests that wait are refused where none ever waits") {
  const auto service = [](const std::string& config) {
    return answer(R"({"name": "a", "role": "service", "config": {)" + config + "}}");
  };
  const std::string why =
      ": found no \"concurrency\" beside it, expected one: without that limit requests wait for the CPU alone, and "
      "\"queue\" of the node's \"cpu\" says how many may";
  CHECK(service(R"("queue": 5)") == "/nodes/0/config/queue" + why);
  CHECK(service(R"("queue_time": "50ms")") == "/nodes/0/config/queue_time" + why);
  CHECK(service(R"("order": "lifo")") == "/nodes/0/config/order" + why);
  CHECK(service(R"("queue": 5, "queue_time": "50ms", "order": "lifo", "concurrency": 1)") == "fine");
}

TEST_CASE("whom a step asks has to answer such questions", "[full]") {
  const auto step = [](const char* how, const char* to, const char* more = "") {
    return answer(std::string(R"({"name": "a", "role": "service", "config": {"steps": [{"time": "1ms"}, {"do": ")") +
                  how + R"(", "to": [")" + to + R"("])" + more +
                  R"(}]}}, {"name": "b", "role": "service"},
        {"name": "s1..s3", "role": "raft.server"}, {"name": "q", "role": "queue.broker"})");
  };
  CHECK(step("call", "b") == "fine");
  CHECK(step("read", "s1..s3") == "fine");
  CHECK(step("write", "s1..s3") == "fine");
  CHECK(step("publish", "q") == "fine");
  CHECK(step("read", "b")
            .starts_with(
                "/nodes/0/config/steps/1/to: found b, a service, which takes \"call\", expected one of raft.server"));
  CHECK(step("publish", "s1..s3")
            .starts_with("/nodes/0/config/steps/1/to: found s1, a raft.server, which takes \"read\", \"write\", "
                         "expected one of queue.broker"));
  CHECK(
      step("call", "q")
          .starts_with(
              "/nodes/0/config/steps/1/to: found q, a queue.broker, which takes \"publish\", expected one of service"));
  CHECK(step("write", "s1..s3", R"(, "fan_out": "all")") ==
        "/nodes/0/config/steps/1/fan_out: found \"all\", expected \"one\": the servers of a store are one store");
  CHECK(step("publish", "q", R"(, "fan_out": "all")") == "fine");
  CHECK(step("reed", "s1").starts_with("/nodes/0/config/steps/1/do: found \"reed\""));
  CHECK(answer(R"({"name": "a", "role": "service", "config": {"steps": [{"do": "publish"}]}})") ==
        "/nodes/0/config/steps/0/to: found nobody, expected at least one node, or a resolver to ask");
}

TEST_CASE("a name that nobody has and a rate that makes no sense are refused where they stand") {
  CHECK(
      answer(
          R"({"name": "a", "role": "service", "config": {"steps": [{"do": "call", "to": ["bb"]}]}}, {"name": "b", "role": "service"})")
          .starts_with("/nodes/0/config/steps/0/to/0: found \"bb\""));
  const auto rate = [](const char* value) {
    return answer(std::string(R"({"name": "c", "role": "service.client", "config": {"rate": )") + value +
                  R"(}}, {"name": "s", "role": "service"})");
  };
  CHECK(rate("-1") == "/nodes/0/config/rate: found the number -1, expected a number from 0 to 1000000");
  CHECK(rate("1000000000").starts_with("/nodes/0/config/rate: found the number 1000000000"));
}

}  // namespace
}  // namespace netsplit::service::problems_test
