#include "web/base/widgets/text_fields.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/hands.h"

namespace netsplit::text_fields_test {
namespace {

/// A desk whose platform has text fields, as the page has.
struct PageDesk : Desk {
  explicit PageDesk(ImVec2 size) : Desk({}, nullptr, size) { use_platform_fields(true); }
  ~PageDesk() { use_platform_fields(false); }
  bool has_input(const std::string& id) {
    rest();
    take_placed_fields();
    frame();
    const std::vector<PlacedField> placed = take_placed_fields();
    return std::any_of(placed.begin(), placed.end(), [&](const PlacedField& field) { return field.id == id; });
  }
};

}  // namespace

TEST_CASE("searches and the sweep's line get an input of the page, also on a phone", "[text fields]") {
  for (const ImVec2 size : {ImVec2{1280, 800}, ImVec2{390, 844}}) {
    INFO(size.x);
    PageDesk desk(size);
    REQUIRE(desk.app->open_named("raft/leader_crash"));
    desk.run_to(0.5f);
    show_tab(desk, "Sweep");
    CHECK(desk.has_input("sweep.vary"));
    show_tab(desk, "Traces");
    if (desk.has_widget("traces.back")) desk.click("traces.back");
    CHECK(desk.has_input("traces.search"));
    show_tab(desk, "Plots");
    desk.click("plots.choose");
    CHECK(desk.has_input("plots.search"));
    type_into_field("plots.search", "applied");
    desk.rest();
    CHECK(desk.has_widget("plots.choose.applied index"));
  }
}

TEST_CASE("a drawn part is renamed when its input is left, and not while it is typed in", "[text fields]") {
  PageDesk desk({1280, 1200});
  desk.app->open_first();
  desk.rest();
  for (const char* id : {"top.menu", "menu.new", "new.shop"}) desk.click(id);
  desk.arrive();
  desk.click(desk.node("payments"));
  CHECK(desk.has_input("draw.title"));
  REQUIRE(desk.has_input("draw.name"));
  type_into_field("draw.name", "bank");
  desk.arrive();
  CHECK(desk.nodes().contains("payments"));
  type_into_field("draw.name", "bank\n");
  desk.rest();
  desk.arrive();
  CHECK(desk.nodes().contains("bank"));
}

}  // namespace netsplit::text_fields_test
