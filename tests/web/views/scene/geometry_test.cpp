#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "scenarios_embedded.h"
#include "tests/thorough.h"
#include "tests/web/views/scene/lone_stage.h"
#include "tests/web/views/scene/stage_faults.h"

namespace netsplit::geometry_test {
namespace {

/// The stage beside a lesson, beside two panes, and on a phone.
constexpr ImVec2 kSizes[] = {{880, 680}, {696, 488}, {390, 290}};
constexpr ImVec2 kPhone = kSizes[2];

}  // namespace

TEST_CASE("In every scenario, names, nodes, zones and buttons keep clear of one another", "[picture][full]") {
  LoneStage stage;
  const auto all = embedded_scenarios();
  for (std::size_t i = 0; i < all.size(); i += thorough<std::size_t>(1, 12)) {
    stage.open(std::get<Scenario>(load_builtin(all[i].name)));
    stage.play_early_part();
    for (const bool complete : {false, true}) {
      if (complete && !stage.create_absent_nodes()) continue;
      for (const ImVec2 size : kSizes) {
        INFO(all[i].name << " at " << size.x << (complete ? ", with its absent nodes" : ""));
        CHECK(stage_faults(stage, size) == "");
      }
    }
  }
}

TEST_CASE("A comparison gives each system a lane of its own", "[picture][full]") {
  LoneStage stage;
  stage.open(std::get<Scenario>(load_builtin("databases/choose_for_a_shop")));
  const World& world = stage.timeline->world();
  const Layout layout = lay_out_system(world, stage.scenario, 1.3f);
  const auto is_lane = [](const LayoutArea& area) { return !area.zone; };
  CHECK(std::count_if(layout.areas.begin(), layout.areas.end(), is_lane) == 3);
  for (std::size_t i = 0; i < world.nodes(); ++i)
    for (const LayoutArea& area : layout.areas) {
      const HostSpec& host = world.host(node_id(i));
      INFO(host.name << " and " << area.name);
      if (is_lane(area)) CHECK(area.box.contains(layout.nodes[i]) == (area.name == host.rack));
      if (!is_lane(area) && area.box.contains(layout.nodes[i])) CHECK(area.name == host.region);
    }
}

TEST_CASE("A selected node that is absent has no button", "[picture][full]") {
  LoneStage stage;
  stage.open(std::get<Scenario>(load_builtin("services/one_to_many")));
  const World& world = stage.timeline->world();
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    stage.selection.node(node_id(i));
    stage.draw(kPhone);
    CHECK(stage.boxes("stage/node_menu").empty() == (world.state(node_id(i)) == HostState::absent));
  }
}

TEST_CASE("On a phone, a lesson shows the partitions of its brokers by name", "[picture][full]") {
  LoneStage stage;
  stage.in_lesson = true;
  stage.open(std::get<Scenario>(load_builtin("kafka/where_does_it_go")));
  stage.timeline->seek(ms(8000));
  stage.draw(kPhone);
  CHECK_FALSE(stage.boxes("diagram.text.orders-0").empty());
  CHECK_FALSE(stage.boxes("diagram.mark.Entry ").empty());
}

TEST_CASE("A legend names only what is on the stage or was just now", "[picture]") {
  LoneStage stage;
  stage.open(std::get<Scenario>(load_scenario(R"({"version": 1, "seed": 3, "until": "20s",
      "nodes": [{"name": "s1..s3", "role": "raft.server"}], "network": {"default": {"latency": "5ms"}}})",
                                              "three")));
  const auto names = [&](std::string_view kind) {
    const auto all = stage.boxes("stage.kind.");
    return std::any_of(all.begin(), all.end(),
                       [&](const auto& entry) { return entry.name.find(kind) != entry.name.npos; });
  };
  bool voted = false;
  for (Time at{}; at < ms(2000) && !voted; at += ms(20)) {
    stage.timeline->seek(at);
    stage.draw(kSizes[0]);
    voted = names("request vote");
  }
  CHECK(voted);
  // Heartbeats are on their way for a tenth of the time.
  for (Time at = ms(5000); at < ms(5200); at += ms(7)) {
    stage.timeline->seek(at);
    stage.draw(kSizes[0]);
    CHECK_FALSE(names("vote"));
    CHECK(names("append entries"));
    CHECK(names("heartbeats"));
  }
}

TEST_CASE("A name stays with its node when buttons take its place", "[picture][full]") {
  LoneStage stage;
  stage.open(std::get<Scenario>(load_builtin("cdn/old_price_in_sydney")));
  stage.timeline->seek(ms(20'400));
  stage.selection.node(stage.timeline->world().find("shop"));
  stage.draw(kPhone);
  CHECK(StageFaults(stage).of_names() == "");
}

}  // namespace netsplit::geometry_test
