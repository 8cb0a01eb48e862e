#include "web/views/panels/notice.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <vector>

namespace netsplit::notice_test {
namespace {

Box box_of(const Rect& r) { return {{r.min.x, r.min.y}, {r.max.x, r.max.y}}; }
bool inside(const Rect& inner, const Rect& outer) {
  return inner.min.x >= outer.min.x && inner.min.y >= outer.min.y && inner.max.x <= outer.max.x &&
         inner.max.y <= outer.max.y;
}

}  // namespace

TEST_CASE("A notice lies in a part of the stage where nothing is") {
  const Panes panes = arrange_panes({1280, 800}, {.lesson = true, .inspector = true, .lower = true});
  const ImVec2 size{300, 80};
  const float middle = (panes.stage.min.x + panes.stage.max.x) / 2;
  // A node in the middle above, and names on the left.
  const std::vector<Box> taken{Box{{middle - 40, 60}, {middle + 40, 140}}, Box{{300, 50}, {360, 120}}};
  const Rect place = place_notice(size, panes, taken);
  CHECK(inside(place, panes.stage));
  for (const Box& b : taken) CHECK_FALSE(box_of(place).overlaps(b));
  CHECK(place.width() == 300);
  CHECK(place.height() == 80);
}

TEST_CASE("On a phone whose stage is full, a notice lies over the lower pane") {
  const Panes panes = arrange_panes({390, 844}, {.lesson = true, .inspector = true, .lower = true});
  const std::vector<Box> taken{box_of(panes.stage)};
  const Rect place = place_notice({366, 90}, panes, taken);
  CHECK(inside(place, panes.lower));
}

TEST_CASE("Over the lower pane a notice covers what matters least there") {
  const Panes panes = arrange_panes({1280, 800}, {.lesson = true, .inspector = true, .lower = true});
  const std::vector<Box> stage{box_of(panes.stage)};
  const Rect& lower = panes.lower;
  const auto list = [&](float end) { return Box{{lower.min.x, lower.min.y}, {590, end}}; };
  const Box graph{{600, lower.min.y + 60}, {lower.max.x, lower.max.y}};
  // Beneath a short list there is room; a long one is covered before the graph is.
  for (const float end : {lower.min.y + 80, lower.max.y}) {
    const std::vector<Box> view{list(end), graph};
    const Rect place = place_notice({380, 84}, panes, stage, view);
    CHECK(inside(place, lower));
    CHECK_FALSE(box_of(place).overlaps(graph));
  }
  // A small one has room where nothing is covered at all.
  CHECK(inside(place_notice({290, 50}, panes, stage, std::vector<Box>{list(lower.max.y), graph}), panes.inspector));
  CHECK(inside(place_notice({380, 84}, panes, stage, std::vector<Box>{box_of(lower)}), lower));
}

TEST_CASE("Without a lower pane a notice lies over the inspector") {
  const Panes panes = arrange_panes({1280, 800}, {.lesson = true, .inspector = true});
  const std::vector<Box> taken{box_of(panes.stage)};
  CHECK(inside(place_notice({290, 90}, panes, taken), panes.inspector));
}

TEST_CASE("A notice of any height leaves the transport and the top bar free") {
  for (const ImVec2 window : {ImVec2{1280, 800}, ImVec2{1024, 600}, ImVec2{390, 844}, ImVec2{320, 568}})
    for (const bool lower : {true, false})
      for (const float height : {50.0f, 200.0f, 320.0f, 900.0f}) {
        const Panes panes = arrange_panes(window, {.lesson = true, .inspector = true, .lower = lower});
        const std::vector<Box> taken{box_of(panes.stage)};
        const Rect place = place_notice({304, height}, panes, taken);
        INFO(window.x << " by " << window.y << ", notice " << height);
        CHECK(inside(place, {{0, panes.top.max.y}, window}));
        CHECK((place.max.y <= panes.transport.min.y || place.min.y >= panes.transport.max.y));
      }
}

TEST_CASE("In a small embed a notice lies over the transport, and takes from the stage no more than it must") {
  const Panes panes = arrange_panes({320, 240}, {.embed = true});
  const Rect small = place_notice({300, 52}, panes, {});
  CHECK(inside(small, panes.transport));
  const Rect large = place_notice({300, 120}, panes, {});
  CHECK(large.max.y <= panes.transport.max.y);
  CHECK(panes.stage.max.y - large.min.y <= 40);
}

}  // namespace netsplit::notice_test
