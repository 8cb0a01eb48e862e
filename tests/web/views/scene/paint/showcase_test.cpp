#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <string>

#include "tests/web/app/desk.h"
#include "web/views/scene/paint/paint.h"

namespace netsplit::showcase_test {
namespace {

void open_at(Desk& desk, const char* lesson, Time time) {
  REQUIRE(desk.app->open_named(lesson));
  desk.rest();
  desk.app->seek_to(time);
  desk.arrive();
  desk.rest();
}

Box box_of(const Rect& rect) { return {point(rect.min), point(rect.max)}; }

}  // namespace

TEST_CASE("Exhibits lie within the stage, and cover neither a node nor each other", "[showcase]") {
  struct Moment {
    const char* lesson;
    Time time;
    std::size_t cards;
  };
  const ImVec2 size = GENERATE(ImVec2{390, 290}, ImVec2{880, 680}, ImVec2{1280, 520});
  Desk desk({.embed = true, .reduced_motion = true, .controls = "none"}, nullptr, size);
  for (const Moment& m : {Moment{"databases/two_doctors", 1450ms, 3}, Moment{"cdn/old_price_in_sydney", 25s, 1},
                          Moment{"kubernetes/yaml_to_pod", 25s, 1}, Moment{"databases/zone_and_one_more", 3s, 1},
                          Moment{"databases/hot_range", 2s, 1}, Moment{"databases/clock_400ms_off", 5s, 2},
                          Moment{"databases/commit_wait", 10019ms, 2}, Moment{"aws/cells", 1s, 1}}) {
    INFO(m.lesson << " at a width of " << size.x);
    open_at(desk, m.lesson, m.time);
    const auto cards = desk.widgets("stage.exhibit.");
    CHECK(cards.size() == m.cards);
    const Box stage = box_of(desk.widget("pane.stage"));
    for (const auto& [id, rect] : cards) {
      const Box card = box_of(rect);
      CHECK((stage.contains(card.min) && stage.contains(card.max)));
      for (const auto& [name, at] : desk.nodes()) CHECK_FALSE(card.grown(10).contains(point(at)));
      for (const auto& [other, there] : desk.widgets("stage")) CHECK((other == id || !card.overlaps(box_of(there))));
    }
  }
}

TEST_CASE("A tiny stage keeps its room for the nodes", "[showcase]") {
  Desk desk({.embed = true, .reduced_motion = true}, nullptr, {320, 240});
  open_at(desk, "databases/zone_and_one_more", 1s);
  CHECK(desk.widgets("stage.exhibit.").empty());
}

TEST_CASE("The nodes stay where they are when a pending pod goes", "[showcase]") {
  Desk desk({.reduced_motion = true});
  open_at(desk, "kubernetes/yaml_to_pod", 25s);
  const float y = desk.node("etcd").y;
  desk.app->seek_to(5s);
  desk.arrive();
  CHECK(desk.node("etcd").y == y);
}

TEST_CASE("The text view has the exhibits, and a click on a row selects its node", "[showcase]") {
  Desk desk({.reduced_motion = true});
  open_at(desk, "cdn/old_price_in_sydney", 25s);
  desk.rest(20);
  CHECK(desk.page.mirror.find("edge-syd, object 0 v1 stale, object 1 v1") != std::string::npos);
  const Rect card = desk.widget("stage.exhibit.0");
  desk.click(ImVec2{card.min.x + 30, card.max.y - 36});  // the last row, above the note
  desk.rest(20);
  CHECK(desk.page.mirror.find("Selected: edge-syd") != std::string::npos);
}

}  // namespace netsplit::showcase_test
