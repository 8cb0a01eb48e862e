#include "web/views/scene/paint/shelves.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <string>

#include "core/timeline/brief.h"
#include "tests/web/views/scene/running_system.h"

namespace netsplit::shelves_test {
namespace {

std::string cluster(int brokers, int partitions, std::string_view more = "") {
  return fmt::format(R"({{"version": 1, "until": "20s", "network": {{"default": {{"latency": "2ms"}}}}, "nodes": [
    {{"name": "c1..c2", "role": "kafka.consumer", "config": {{"group.id": "g", "auto.offset.reset": "earliest"}}}},
    {{"name": "k", "role": "kafka.controller"}},
    {{"name": "b1..b{}", "role": "kafka.broker"{}, "config": {{"default.replication.factor": 3, "num.partitions": {},
      "offsets.topic.num.partitions": 1}}}},
    {{"name": "p", "role": "kafka.producer", "config": {{"keys": 5}}}}]}})",
                     brokers, more, partitions);
}

struct Shown {
  RunningSystem system;
  Layout layout;
  Standings standings;
  Shelves shelves;

  explicit Shown(const std::string& text)
      : system(text.c_str()), layout(lay_out_system(world(), system.scenario, 1.6f, 1)) {}
  const World& world() const { return system.timeline->world(); }
  void at(Time time) {
    system.timeline->seek(time);
    do {
      standings.follow(*system.timeline);
      shelves.follow(world(), layout, standings);
    } while (!shelves.up_to_date());
  }
  float x(std::string_view name) const { return layout.nodes[index_of(system.node(name))].x; }
};

}  // namespace

TEST_CASE("Writers, keepers of logs and readers stand from the left to the right", "[shelves][full]") {
  const Shown shown(cluster(3, 3));
  CHECK(shown.x("p") < shown.x("b1"));
  CHECK(shown.x("b1") == shown.x("b3"));
  CHECK(shown.layout.shelves.at(0).box.max.x < shown.x("c1"));
}

TEST_CASE("No link to a keeper passes over a writer, a controller or the name of one", "[shelves][full]") {
  const RunningSystem system(R"({"version": 1, "nodes": [
    {"name": "k1..k3", "role": "kafka.controller"},
    {"name": "b1..b3", "role": "kafka.broker", "config": {"group.share.enable": true}},
    {"name": "p", "role": "kafka.producer"}, {"name": "c", "role": "kafka.share_consumer", "config": {"group.id": "g"}}]})");
  const Layout layout = lay_out_system(system.timeline->world(), system.scenario, GENERATE(1.0f, 1.6f), 3);
  const auto node = [&](std::string_view name) { return index_of(system.node(name)); };
  const auto station = [&](std::size_t i) { return Station{layout.nodes[i], layout.radii[i]}; };
  CHECK(layout.nodes[node("c")].x > layout.nodes[node("b1")].x);
  for (const std::size_t from : {node("p"), node("k1"), node("k2"), node("k3")}) {
    CHECK(layout.name_left[from]);
    for (const std::size_t to : {node("b1"), node("b2"), node("b3")})
      for (const std::size_t other : {node("p"), node("k1"), node("k2"), node("k3")}) {
        const Curve way = route(station(from), station(to), layout.detours.of(from, to));
        if (other != from) CHECK(distance_to(way, layout.nodes[other]) > layout.radii[other]);
      }
  }
}

TEST_CASE("A broker whose process has ended shows the logs that it has kept", "[shelves][full]") {
  std::string text = cluster(3, 2);
  text.insert(text.size() - 1,
              R"(, "faults": [{"at": "8s", "do": "tell", "node": "b1", "request": {"stop": {"signal": "kill"}}}])");
  Shown shown(text);
  shown.at(ms(7999));
  const std::uint64_t end = shown.shelves.all().at(0).strips.at(0).end;
  REQUIRE(end > 0);
  for (const Time time : {ms(9000), ms(13001)}) {
    shown.at(time);
    const Strip& strip = shown.shelves.all().at(0).strips.at(0);
    CHECK(strip.group.name == "orders-0");
    CHECK(marks_in_words(strip.group).starts_with("offline"));
    CHECK(strip.end >= end);
  }
}

TEST_CASE("A shelf lies over no node and no other shelf", "[shelves][full]") {
  const int brokers = GENERATE(3, 14);
  const RunningSystem system(cluster(brokers, 1, GENERATE("", R"(, "rack": "r1")")).c_str());
  for (const float aspect : {0.5f, 1.0f, 2.0f})
    for (const std::size_t logs : {1u, 6u, 100u}) {
      const Layout layout = lay_out_system(system.timeline->world(), system.scenario, aspect, logs);
      REQUIRE(layout.shelves.size() == static_cast<std::size_t>(brokers));
      for (const LayoutShelf& shelf : layout.shelves) {
        CHECK(layout.box.grown(1).contains(shelf.box.max));
        for (const Point node : layout.nodes) CHECK(!shelf.box.grown(Layout::kNodeRadius).contains(node));
        for (const LayoutShelf& other : layout.shelves) CHECK(shelf.box.overlaps(other.box) == (&other == &shelf));
      }
    }
}

TEST_CASE("A small shelf keeps its node's name, and the names of its logs while they fit", "[shelves]") {
  Shelf shelf;
  shelf.strips.resize(3);
  shelf.logs = 3;
  const auto shape = [&](Point size) { return shelf_shape({{}, size}, shelf, 6, true, {50, 22}); };
  for (const Point size : {Point{200, 80}, Point{110, 64}, Point{110, 42}, Point{70, 28}}) {
    INFO(size.x << " x " << size.y);
    REQUIRE(shape(size).seen());
    CHECK(shape(size).titled);
    CHECK(shape(size).top >= shape(size).box.min.y + 15);
    CHECK(shape(size).box.size().y <= size.y);
    CHECK(shape(size).words == (size.y >= 64));
    CHECK(shape(size).ends == (size.x >= 200));
  }
}

TEST_CASE("A system without such logs has no shelves", "[shelves]") {
  const RunningSystem system;
  CHECK(lay_out_system(system.timeline->world(), system.scenario, 1.6f, 6).shelves.empty());
}

TEST_CASE("Strips have the marks that the inspector and the text view tell, forwards and back", "[shelves][full]") {
  Shown shown(cluster(3, 2));
  for (const Time time : {ms(8000), ms(8050), ms(6000)}) {
    shown.at(time);
    for (const Shelf& shelf : shown.shelves.all()) {
      const Described role = describe_node(shown.world(), shelf.node).role;
      const std::string words = logs_in_words(describe_briefly(shown.world(), shelf.node).role);
      REQUIRE(shelf.strips.size() == 2);
      for (const Strip& strip : shelf.strips) {
        const Described& group = *role.find(strip.group.name);
        CHECK(&group_around(role, *group.find("records")) == &group);
        CHECK(strip.marks == marks_of(group));
        CHECK(words.find(group.name + ": " + marks_in_words(group)) != std::string::npos);
        REQUIRE(strip.marks.size() >= 4);
        CHECK(strip.marks[2].kind == LogMark::Kind::committed);
        CHECK(strip.marks[3].kind == LogMark::Kind::stable);
        CHECK(strip.end <= strip.furthest);
        for (const Cell& cell : strip.cells) CHECK(cell.settled == (cell.position < strip.marks[2].position));
      }
    }
  }
  CHECK(shown.shelves.readers() == std::vector<std::string>{"group g"});
  const std::uint64_t before = shown.shelves.described();
  shown.at(ms(6000));
  CHECK(shown.shelves.described() == before);
}

TEST_CASE("Logs that a node only lists are counted", "[shelves][full]") {
  Shown shown(cluster(3, 20));
  shown.at(ms(3000));
  CHECK(shown.shelves.most() == 20);
}

}  // namespace netsplit::shelves_test
