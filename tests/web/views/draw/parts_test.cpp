#include <catch2/generators/catch_generators.hpp>
#include <regex>

#include "scenarios_embedded.h"
#include "tests/web/app/hands.h"
#include "tests/web/views/draw/designer.h"
#include "web/base/built_in.h"
#include "web/model/draw/part_layout.h"

namespace netsplit::parts_test {
namespace {

using namespace std::chrono_literals;

struct Shop : design_test::DrawingDesk {
  Shop() {
    app->open_first();
    app->ask("new.shop");
    rest();
    go_to(10s);
  }
  /// What the text view says of a line: "48/s, 11 % fail".
  std::string line(const std::string& ends) const {
    std::smatch found;
    REQUIRE(std::regex_search(page.mirror, found, std::regex('"' + ends + ": ([^\"]*)")));
    return found[1];
  }
};

}  // namespace

TEST_CASE("the shop's nodes are nine boxes with nine lines", "[parts]") {
  const PartGraph graph = part_graph(ScenarioDocument(std::string(find_embedded("templates/shop")->text)));
  REQUIRE(graph.boxes.size() == 9);
  CHECK(graph.lines.size() == 9);
  CHECK(graph.boxes[6].caption == "Kafka, 3 brokers");
  CHECK(graph.boxes[6].nodes.size() == 6);
}

TEST_CASE("no boxes of a built-in scenario overlap, with or without a position", "[parts]") {
  const auto all = embedded_scenarios();
  for (std::size_t i = 0; i < all.size(); i += 7) {
    INFO(all[i].name);
    PartGraph graph = part_graph(ScenarioDocument(std::string(all[i].text)));
    if (i % 3 == 0 && !graph.boxes.empty()) graph.boxes.back().position = Point{40, 40};
    const std::vector<Point> at = place_parts(graph, i % 2 == 0);
    for (std::size_t a = 0; a < at.size(); ++a)
      for (std::size_t b = 0; b < a; ++b)
        CHECK_FALSE(Box{at[a], at[a] + kPartSize}.overlaps({at[b], at[b] + kPartSize}));
  }
}

TEST_CASE("a line shows its rate, and only the lines on the way to a fault show errors", "[parts]") {
  Shop shop;
  CHECK(std::regex_match(shop.line("users to cdn"), std::regex("[3-6][0-9]/s")));
  CHECK(std::regex_match(shop.line("api to db"), std::regex("[1-9][0-9]*/s")));
  shop.click("part.payments");
  shop.click("parts.crash");
  shop.go_to(20s);
  CHECK(shop.line("api to payments").ends_with("/s, 100 % fail"));
  CHECK(shop.line("users to cdn").ends_with("% fail"));
  CHECK(shop.line("api to cache").ends_with("/s"));
}

TEST_CASE("a move keeps the run and its faults, and is undone in its turn", "[parts]") {
  Shop shop;
  shop.click("part.cache");
  shop.click("parts.crash");
  const std::string hash = shop.state("records_hash");
  const ImVec2 from = shop.node("cache");
  const ImVec2 other = shop.node("api1");
  shop.drag(from, {from.x + 60, from.y});  // It stays in its zone.
  shop.rest();
  CHECK(std::abs(shop.node("cache").x - from.x - 60) < 4);
  CHECK(shop.node("api1").x == other.x);
  CHECK(shop.state("records_hash") == hash);
  shop.click("parts.undo");
  CHECK(shop.node("cache").x == from.x);
  CHECK(shop.standing("cache") == "down");
  shop.click("parts.undo");
  shop.arrive();
  CHECK(shop.standing("cache") != "down");
  shop.click("part.cache");
  shop.press(ImGuiKey_D);
  CHECK(shop.node("cache").x > from.x);
}

TEST_CASE("a box opens to show its nodes, and the stage and the workbench are a click away", "[parts]") {
  Shop shop;
  shop.click("part.open.db");
  CHECK(shop.widgets("part.node.").size() == 3);
  CHECK(shop.widget("part.db").max.y < shop.widget("part.payments").min.y);
  shop.click("part.node.db2");
  shop.press(ImGuiKey_C);
  CHECK(shop.standing("db2") == "down");
  shop.click("parts.nodes");
  CHECK(shop.has_widget("stage/cut"));
  shop.click("stage.parts");
  CHECK_FALSE(shop.has_widget("tabs.Events"));
  shop.click("top.workbench");
  CHECK(shop.has_widget("foot.lower"));
  CHECK(shop.has_widget("part.db"));
}

TEST_CASE("a box says that a node is cut off or idle, and a run that is over offers no fault", "[parts]") {
  Shop shop;
  shop.app->ask("isolate.db1");
  shop.rest();
  CHECK(shop.has_widget("part.trouble.db1 is cut off"));
  shop.click("parts.heal");
  CHECK_FALSE(shop.has_widget("part.trouble.db1 is cut off"));
  shop.click("draw.add.worker");
  shop.go_to(60s);
  CHECK(shop.has_widget("part.trouble.idle: needs a connection"));
  shop.click("parts.again");
  CHECK(shop.time() < 5'000'000'000);
}

TEST_CASE("undoing a change brings back the faults that it ended", "[parts]") {
  Shop shop;
  shop.click("part.cache");
  shop.click("parts.crash");
  for (const auto& [id, commands] : {std::pair{"draw.add.queue", "0"}, {"parts.undo", "1"}, {"parts.redo", "0"}}) {
    shop.click(id);
    shop.arrive();
    CHECK(shop.state("commands") == commands);
  }
}

TEST_CASE("imported traces and settings are shown as parts", "[parts]") {
  Desk desk;
  desk.app->open_start();
  desk.rest();
  desk.click(std::string(GENERATE("gallery.sample.traces", "gallery.sample.settings")));
  desk.arrive();
  CHECK(desk.has_widget("part.shop"));
}

}  // namespace netsplit::parts_test
