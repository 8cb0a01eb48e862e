#include "web/views/scene/layout/columns.h"

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "tests/web/views/scene/running_system.h"
#include "web/views/scene/paint/frame.h"

namespace netsplit::columns_test {
namespace {

struct Laid {
  RunningSystem system;
  Layout layout;
  explicit Laid(const std::string& nodes, float aspect = 1.5f)
      : system((R"({"version": 1, "seed": 3, "until": "20s", "nodes": [)" + nodes + "]}").c_str()),
        layout(lay_out_system(system.timeline->world(), system.scenario, aspect)) {}
  Point at(std::string_view name) const { return layout.nodes[index_of(system.node(name))]; }
};

constexpr const char* kShop = R"({"name": "db1..db3", "role": "raft.server"},
  {"name": "worker1..worker3", "role": "queue.consumer", "config": {"servers": "jobs", "steps": [{"do": "write", "to": "db1..db3"}]}},
  {"name": "jobs", "role": "queue.broker"},
  {"name": "api1..api2", "role": "service", "config": {"steps": [{"do": "publish", "to": "jobs"}]}},
  {"name": "front", "role": "load_balancer", "config": {"backends": "api1..api2"}},
  {"name": "people", "role": "service.client", "config": {"servers": "front"}})";

}  // namespace

TEST_CASE("Requests go from the left to the right, in whatever order the nodes are written", "[full]") {
  const Laid shop(kShop);
  const char* way[] = {"people", "front", "api1", "jobs", "worker1", "db1"};
  for (std::size_t i = 1; i < std::size(way); ++i) {
    INFO(way[i]);
    CHECK(shop.at(way[i]).x > shop.at(way[i - 1]).x + Layout::kNodeRadius * 2);
  }
  CHECK(shop.at("api1").x == shop.at("api2").x);
  CHECK(shop.at("worker1").x == shop.at("worker3").x);
}

TEST_CASE("A tall pane has them from the top down", "[full]") {
  const Laid shop(kShop, 0.5f);
  CHECK(shop.at("front").y > shop.at("people").y);
  CHECK(shop.at("db1").y > shop.at("jobs").y);
  CHECK(shop.at("api1").y == shop.at("api2").y);
}

TEST_CASE("Workers are as large as other servers, and only clients are small", "[full]") {
  const Laid shop(kShop);
  const auto is_client = [&](std::string_view name) { return shop.layout.is_client(index_of(shop.system.node(name))); };
  CHECK(is_client("people"));
  CHECK_FALSE(is_client("worker1"));
  CHECK_FALSE(is_client("jobs"));
}

TEST_CASE("The shop reads along its calls, each zone is a band, and nothing overlaps", "[full]") {
  const RunningSystem shop(std::get<Scenario>(load_builtin("templates/shop")).text.c_str());
  const auto& hosts = shop.scenario.spec.hosts;
  for (const float aspect : {0.5f, 1.0f, 1.6f}) {
    INFO(aspect);
    const Layout layout = lay_out_system(shop.timeline->world(), shop.scenario, aspect);
    const auto along = [&](std::string_view name) {
      const Point at = layout.nodes[index_of(shop.node(name))];
      return aspect < 0.8f ? at.y : at.x;
    };
    const char* way[] = {"users", "cdn", "balancer", "api1", "kafka1", "worker1", "db1", "patroni"};
    for (std::size_t i = 1; i < std::size(way); ++i) CHECK(along(way[i]) > along(way[i - 1]) + 80);
    for (const char* callee : {"cache", "payments"}) CHECK(along(callee) > along("api1") + 80);
    REQUIRE(layout.areas.size() == 3);
    for (std::size_t i = 0; i < hosts.size(); ++i) {
      INFO(hosts[i].name);
      for (std::size_t j = 0; j < i; ++j) CHECK(distance(layout.nodes[i], layout.nodes[j]) > 80);
      const Box disc = Box{layout.nodes[i], layout.nodes[i]}.grown(Layout::kNodeRadius);
      for (const LayoutArea& zone : layout.areas) CHECK(zone.box.overlaps(disc) == (zone.name == hosts[i].zone));
    }
    for (const LayoutArea& zone : layout.areas)
      for (const LayoutArea& other : layout.areas) CHECK(zone.box.overlaps(other.box) == (&zone == &other));
  }
}

TEST_CASE("The shop's picture has lines to the cache, the database and the brokers", "[full]") {
  const RunningSystem shop(std::get<Scenario>(load_builtin("templates/shop")).text.c_str());
  shop.timeline->seek(std::chrono::seconds{9});
  UsedLinks used;
  used.follow(shop.timeline->recorder(), shop.timeline->world().nodes());
  for (const char* callee : {"cache", "db1", "kafka1", "kafka2", "kafka3", "payments"}) {
    INFO(callee);
    CHECK(used.used(shop.node("api1"), shop.node(callee)));
  }
}

TEST_CASE("Each of several accounts has a frame around its nodes", "[picture][full]") {
  const RunningSystem two(std::get<Scenario>(load_builtin("aws/two_accounts")).text.c_str());
  const Layout layout = lay_out_system(two.timeline->world(), two.scenario, 1.6f);
  const auto account_of = [&](std::string_view node) {
    std::string names;
    for (const LayoutArea& area : layout.areas)
      if (area.rack && area.box.contains(layout.nodes[index_of(two.node(node))])) names += area.name;
    return names;
  };
  CHECK(account_of("billing") == "account shop");
  CHECK(account_of("receipts") == "account shop");
  CHECK(account_of("report") == "account analytics");
  CHECK(account_of("iam").empty());
  const RunningSystem one(std::get<Scenario>(load_builtin("aws/one_nat_gateway")).text.c_str());
  for (const LayoutArea& area : lay_out_system(one.timeline->world(), one.scenario, 1.6f).areas) CHECK(!area.rack);
}

TEST_CASE("A database that is found by its name stands behind those who use it", "[picture][full]") {
  const RunningSystem lesson(std::get<Scenario>(load_builtin("databases/unnoticed_failover")).text.c_str());
  for (const float aspect : {0.96f, 1.6f}) {
    const Layout layout = lay_out_system(lesson.timeline->world(), lesson.scenario, aspect);
    const auto x = [&](std::string_view name) { return layout.nodes[index_of(lesson.node(name))].x; };
    CHECK(x("buyers") < x("orders"));
    CHECK(x("orders") < x("db1"));
    CHECK(x("dns") == x("db1"));
    CHECK(x("db2") < x("patroni"));
  }
}

TEST_CASE("Services that ask one another in a circle have places, too") {
  const Laid circle(R"({"name": "people", "role": "service.client", "config": {"servers": "a"}},
    {"name": "a", "role": "service", "config": {"depth": 3, "steps": [{"do": "call", "to": "b"}]}},
    {"name": "b", "role": "service", "config": {"depth": 3, "steps": [{"do": "call", "to": "a"}]}})");
  CHECK(circle.at("people").x < circle.at("a").x);
  CHECK(circle.at("a").x < circle.at("b").x);
}

TEST_CASE("Servers and their clients alone, and nodes in regions, stand as ever") {
  for (const char* nodes : {R"({"name": "s1..s5", "role": "raft.server"}, {"name": "c1..c2", "role": "kv.client"})",
                            R"({"name": "people", "role": "service.client", "region": "eu", "config": {"servers": "a"}},
           {"name": "a", "role": "service", "region": "eu", "config": {"steps": [{"do": "call", "to": "b"}]}},
           {"name": "b", "role": "service", "region": "us"})"}) {
    const Laid laid(nodes);
    std::vector<LayoutNode> plain;
    for (const HostSpec& h : laid.system.timeline->world().hosts())
      plain.push_back({h.name, h.region, h.zone, h.role_name, h.role_name.ends_with("client")});
    CHECK(laid.layout.nodes == lay_out(plain, Arrangement::region, 1.5f).nodes);
  }
}

}  // namespace netsplit::columns_test
