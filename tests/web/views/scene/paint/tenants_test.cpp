#include "web/views/scene/paint/tenants.h"

#include <catch2/catch_test_macros.hpp>

#include "core/protocols/console_of.h"
#include "web/views/scene/layout/cluster_layout.h"

namespace netsplit::tenants_test {

TEST_CASE("the shelves of a cluster's machines cover no node and no other shelf", "[scene][full]") {
  std::vector<HostSpec> hosts(1);
  hosts[0].role_name = "raft.server";
  CHECK(console_of(hosts) == nullptr);
  hosts[0].role_name = "kubernetes.etcd";
  const std::string_view machine = console_of(hosts)->machine;
  for (const std::size_t machines : {0u, 1u, 3u, 8u, 100u})
    for (const float aspect : {0.6f, 1.0f, 1.8f}) {
      std::vector<LayoutNode> nodes;
      for (const char* role : {"kubernetes.etcd", "kubernetes.etcd", "kubernetes.api_server", "kubernetes.scheduler",
                               "kubernetes.ingress", "service.client"})
        nodes.push_back({"x", {}, {}, role});
      for (std::size_t i = 0; i < machines; ++i) nodes.push_back({"n", {}, i % 2 ? "a" : "b", machine});
      nodes.push_back({"spare", {}, {}, machine, true, {}, true});
      const Layout layout = lay_out_cluster(nodes, machine, aspect, true);
      REQUIRE(layout.shelves.size() == machines);
      std::size_t covered = 0;
      for (const LayoutShelf& shelf : layout.shelves) {
        for (const LayoutShelf& other : layout.shelves) covered += &other != &shelf && other.box.overlaps(shelf.box);
        for (std::size_t i = 0; i + 1 < nodes.size(); ++i)
          covered += Box{layout.nodes[i], layout.nodes[i]}.grown(layout.radii[i]).overlaps(shelf.box);
        covered += !layout.box.contains(shelf.box.min) || !layout.box.contains(shelf.box.max);
      }
      CHECK(covered == 0);
    }
}

TEST_CASE("no two workloads look the same, and the first fifteen differ in colour", "[scene]") {
  for (const bool dark : {true, false}) {
    Theme theme;
    theme.colours = dark ? dark_palette() : light_palette();
    std::size_t alike = 0;
    for (std::size_t a = 0; a < 60; ++a)
      for (std::size_t b = 0; b < a; ++b) {
        const TenantLook one = tenant_look(theme, a);
        const TenantLook other = tenant_look(theme, b);
        alike += a < 15 ? one.colour == other.colour : one == other;
      }
    CHECK(alike == 0);
  }
}

TEST_CASE("all tenants of a full machine have a square above its lanes", "[scene]") {
  for (const Point size : {Point{260, 88}, Point{140, 64}, Point{50, 23}}) {
    const TenantShape shape = tenant_shape({{}, size}, size.x > 100 ? 110 : 30);
    REQUIRE(shape.pitch > 0);
    const Box last = shape.chip(size.x > 100 ? 109 : 29);
    CHECK((shape.box.contains(last.max) && last.max.y <= shape.lanes[0].min.y));
  }
  CHECK(tenant_shape({{}, {12, 5}}, 110).pitch == 0);
}

}  // namespace netsplit::tenants_test
