// Diagrams as a reader handles them: in figures, in lessons, in the workbench and on the home screen.
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>
#include <string>

#include "tests/web/app/hands.h"

namespace netsplit::diagram_test {
namespace {

using Catch::Matchers::ContainsSubstring;

void settle(Desk& desk) {
  for (int i = 0; i < 3; ++i) desk.arrive();
  for (int i = 0; i < 200 && desk.app->wants_frame(desk.seconds + 5); ++i) desk.frame();
  desk.rest();
}

struct Figure : Desk {
  explicit Figure(const char* scenario) : Desk({.embed = true, .view = "figure"}, nullptr, {640, 420}) {
    app->open({.scenario = std::string(scenario)});
    settle(*this);
  }
};

void open_own(Desk& desk, const char* text) {
  REQUIRE(desk.app->open_text(text, "own.json"));
  desk.app->seek_to(ms(2000));
  settle(desk);
}

constexpr const char* kOwnRaft = R"({"version": 2, "until": "3s", "nodes": [{"name": "s1..s3", "role": "raft.server"},
  {"name": "user", "role": "kv.client", "config": {"reads": 0, "think_time": "300ms"}}]})";

}  // namespace

TEST_CASE("a click in a figure crashes any node, its link keeps that, and a second one takes it back") {
  Figure desk("tour/consensus");
  desk.click("diagram.node.user");
  settle(desk);
  CHECK(desk.standing("user") == "down");
  tap(desk, middle(desk.widget("diagram.node.db2")));
  settle(desk);
  CHECK(desk.standing("db2") != "down");  // A finger is first offered a button.
  tap(desk, "figure.offer");
  settle(desk);
  CHECK(desk.standing("db2") == "down");
  CHECK_THAT(desk.page.lesson, ContainsSubstring("Restart db2"));
  tap(desk, middle(desk.widget("diagram.node.user")));
  tap(desk, "figure.offer");
  settle(desk);
  const std::string user = desk.standing("user");
  const std::string link = desk.app->link_here();
  REQUIRE(desk.app->open_named("course/saga"));
  REQUIRE(desk.app->open_link(link));
  settle(desk);
  CHECK(desk.standing("user") == user);
  CHECK(desk.standing("db2") == "down");
  CHECK(desk.state("notice").find("another") == std::string::npos);
  ImGui::GetIO().AddMouseSourceEvent(ImGuiMouseSource_Mouse);
  desk.click("diagram.node.user");
  settle(desk);
  CHECK((desk.standing("user") == "down") != (user == "down"));
}

TEST_CASE("a figure's time is dragged on its bar, on an axis of a diagram, and by a screen reader") {
  Figure desk("tour/consensus");
  const Rect bar = desk.widget("figure.time");
  desk.drag({bar.max.x - 2, middle(bar).y}, middle(bar));
  settle(desk);
  CHECK(desk.time() == 17'000'000'000);
  desk.app->learn("figure.time", "2");
  settle(desk);
  CHECK(desk.time() == 5'000'000'000);
  CHECK_THAT(desk.page.lesson, ContainsSubstring("db1 (leader, term 1)"));

  REQUIRE(desk.app->open_named("course/linearizability"));
  settle(desk);
  const std::int64_t end = desk.time();
  const Rect axis = desk.widget("diagram.axis");
  desk.drag({axis.max.x - 4, middle(axis).y}, middle(axis));
  settle(desk);
  CHECK(desk.time() < end);
  CHECK(desk.time() > 5'900'000'000);
}

TEST_CASE("a mark is explained to a pointer, to a finger and to the keyboard") {
  Figure desk("tour/consensus");
  const auto entries = desk.widgets("diagram.mark.Entry ");
  REQUIRE(entries.size() > 3);
  const auto& [id, place] = *entries.begin();
  const std::string tip = "diagram.tip." + id.substr(std::string_view("diagram.mark.").size());
  desk.move(middle(place));
  CHECK(desk.has_widget(tip));
  desk.move({0, 0});
  CHECK_FALSE(desk.has_widget(tip));
  tap(desk, middle(place));
  CHECK(desk.has_widget(tip));
  tap(desk, ImVec2{2, 2});
  CHECK_FALSE(desk.has_widget(tip));

  desk.app->walk_in(1);
  desk.rest();
  for (int i = 0; i < 12 && desk.widgets("diagram.tip.").empty(); ++i) desk.press(ImGuiKey_Tab);
  REQUIRE(desk.widgets("diagram.tip.").size() == 1);
  const std::string first = desk.widgets("diagram.tip.").begin()->first;
  desk.press(ImGuiKey_RightArrow);
  REQUIRE(desk.widgets("diagram.tip.").size() == 1);
  CHECK(desk.widgets("diagram.tip.").begin()->first != first);
  desk.press({ImGuiMod_Shift, ImGuiKey_Tab});
  desk.press(ImGuiKey_Enter);
  settle(desk);
  CHECK(desk.state("commands") == "1");
}

TEST_CASE("a figure slows down while a message that matters is on its way") {
  Desk desk({.embed = true, .view = "figure"}, nullptr, {640, 420});
  desk.app->set_reduced_motion(false);
  desk.app->open({.scenario = "tour/consensus"});
  std::set<std::string> speeds_with_entry;
  std::set<std::string> speeds;
  for (int i = 0; i < 200; ++i) {
    desk.frame();
    speeds.insert(desk.state("speed"));
    for (const auto& [id, place] : desk.widgets("diagram.mark.Entry "))
      if (id.find("on its way") != std::string::npos) speeds_with_entry.insert(desk.state("speed"));
  }
  REQUIRE(speeds_with_entry.size() == 1);
  CHECK(std::stod(*speeds_with_entry.begin()) < 0.1);
  CHECK(speeds.size() == 2);
}

TEST_CASE("a user's own Raft gets its log in the workbench and in a figure") {
  Desk desk;
  open_own(desk, kOwnRaft);
  CHECK_FALSE(desk.widgets("diagram.mark.Entry 2 on s1").empty());

  desk.app->ask("make_figure");
  desk.rest();
  desk.click("maker.control.Crash s1");
  desk.click("maker.make");
  settle(desk);
  CHECK(desk.has_widget("figure.picture"));
  CHECK_FALSE(desk.widgets("diagram.mark.Entry ").empty());
}

TEST_CASE("a system that only has a store among its services gets no diagram of that store") {
  Desk desk;
  open_own(desk, R"({"version": 2, "until": "3s", "nodes": [{"name": "s1..s3", "role": "raft.server"},
    {"name": "web1..web3", "role": "service"}]})");
  CHECK(desk.widgets("diagram.mark.Entry ").empty());
}

TEST_CASE("a figure is saved as SVG with its diagram and its description") {
  Desk desk;
  desk.app->open({.scenario = "tour/consensus", .step = 5});
  settle(desk);
  desk.click("figure.export");
  settle(desk);
  desk.click("export.svg");
  desk.click("export.save");
  for (int i = 0; i < 100 && desk.page.saved.empty(); ++i) {
    desk.frame();
    desk.app->take_picture([] {});
  }
  CHECK_THAT(desk.page.saved["consensus.svg"], ContainsSubstring("are committed"));
}

TEST_CASE("the figure of an own scenario keeps its moment when it is saved") {
  Desk desk;
  open_own(desk, R"({"version": 2, "until": "6s", "nodes": [{"name": "s1..s3", "role": "raft.server"}],
    "figure": {"caption": "Mine.", "controls": [{"crash": "s1"}], "numbers": [{"label": "Term", "text": "{s2/term}"}]}})");
  desk.app->learn("figure.open", {});
  settle(desk);
  desk.app->set_playing(false);
  desk.app->seek_to(Time{4s});
  settle(desk);
  desk.click("figure.export");
  settle(desk);
  CHECK(desk.time() == 4'000'000'000);
}

TEST_CASE("a screen reader gets the home screen's figure in words") {
  Desk desk;
  desk.app->open_start();
  desk.rest(20);
  CHECK_THAT(desk.page.home_figure, ContainsSubstring("Three servers agree") && ContainsSubstring("db1 (crashed)") &&
                                        ContainsSubstring("db2 (leader, term 2)"));
  desk.click("diagram.node.db3");
  desk.rest(20);
  CHECK_THAT(desk.page.home_figure, ContainsSubstring("db3 (crashed)"));
  desk.app->ask("press.figure.control1");
  desk.rest(20);
  CHECK_THAT(desk.page.home_figure, ContainsSubstring("db2 (crashed)"));
}

}  // namespace netsplit::diagram_test
