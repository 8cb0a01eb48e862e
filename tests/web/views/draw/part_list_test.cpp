#include "tests/web/views/draw/designer.h"
#include "web/model/draw/part_groups.h"

namespace netsplit::design_test {

TEST_CASE("each kind of part is in one group, and the common ones are those of a usual web service", "[design]") {
  std::vector<std::string_view> common;
  for (const PartKind* kind : kinds_in(PartGroup::common)) common.push_back(kind->id);
  CHECK(common ==
        std::vector<std::string_view>{"client", "service", "queue", "worker", "balancer", "cache", "postgres", "cdn"});
  CHECK(common.size() + kinds_in(PartGroup::data).size() + kinds_in(PartGroup::other).size() == part_kinds().size());
  std::set<std::string_view> icons;
  for (const PartKind* kind : kinds_in(PartGroup::common)) icons.insert(part_icon(kind->role));
  CHECK(icons.size() == common.size());
}

TEST_CASE("the whole list is in sight, and a part costs what the list says", "[design]") {
  Designer desk(empty_draft("List").c_str());
  for (const PartKind& kind : part_kinds()) CHECK(desk.widget("draw.add." + std::string(kind.id)).max.y < 800);
  CHECK(desk.shown("list.Clients").empty());
  const std::string price = desk.shown("list.PostgreSQL");
  desk.clicks({"draw.add.postgres"});
  CHECK(desk.shown("part.price.pg") + "/month" == price);
}

TEST_CASE("the chosen group of the list stays open", "[design]") {
  Sketch desk;
  desk.clicks({"part.api", "draw.group.data", "draw.add.kafka", "draw.add.kafka_worker", "part.api"});
  CHECK(desk.has_widget("draw.add.mysql"));
  CHECK(desk.has_widget("draw.add.postgres"));
  CHECK(desk.has_widget("part.worker"));
}

TEST_CASE("a double click on a part's bin adds nothing from the list that takes its place", "[design]") {
  Sketch desk;
  desk.clicks({"part.api"});
  const std::size_t parts = desk.widgets("part.price.").size();
  const Rect bin = desk.widget("draw.remove");
  desk.move({bin.min.x + 8, bin.min.y + 8});
  for (const bool down : {true, false, true, false}) {
    ImGui::GetIO().AddMouseButtonEvent(0, down);
    desk.rest(2);
  }
  desk.rest(20);
  CHECK(desk.widgets("part.price.").size() == parts - 1);
}

TEST_CASE("two services keep their names when both get more machines", "[design]") {
  Designer desk(empty_draft("Two").c_str());
  desk.clicks({"draw.add.service", "draw.add.service", "part.api", "draw.count.more", "part.api2", "draw.count.more"});
  CHECK(desk.has_widget("part.api"));
  CHECK(desk.has_widget("part.api2"));
}

TEST_CASE("Escape closes a menu of the drawing", "[design]") {
  Sketch desk;
  desk.clicks({"design.cost"});
  REQUIRE(ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup));
  desk.press(ImGuiKey_Escape);
  CHECK_FALSE(ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup));
}

}  // namespace netsplit::design_test
