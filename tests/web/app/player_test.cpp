// What the player does by itself, and what it leaves to the workbench.
#include "tests/web/app/player_desk.h"

namespace netsplit::player_test {

TEST_CASE("The player shows home, a lesson to its end and a figure without the workbench", "[player]") {
  PlayerDesk desk;
  desk.app->open_start();
  desk.rest(10);
  CHECK(desk.app->probe("gallery").find("tour/one_server") != std::string::npos);

  desk.app->open({.scenario = "tour/one_server"});
  desk.arrive();
  CHECK(desk.state("reading") == "true");
  for (int step = 1; desk.page.lesson.find("figure.") == std::string::npos; ++step) {
    REQUIRE(step < 20);
    desk.app->learn("go." + std::to_string(step), {});
    desk.rest();
    desk.arrive();
  }
  desk.app->learn("figure.open", {});
  desk.rest();
  CHECK(desk.page.lesson.find("figure.play") != std::string::npos);
  CHECK_FALSE(desk.page.needs_workbench);
}

TEST_CASE("The player shows no stage while an incident waits for the workbench", "[player]") {
  PlayerDesk desk;
  desk.app->open_start();
  desk.rest();
  desk.click("gallery.on_call");
  desk.rest();
  CHECK(desk.page.needs_workbench);
  CHECK(desk.has_widget("pane.waiting"));
  CHECK_FALSE(desk.has_widget("pane.stage"));
}

TEST_CASE("A scenario whose lesson begins in the next frame needs no workbench", "[player]") {
  PlayerDesk desk;
  desk.app->open_named("tour/one_server");
  desk.app->learn("go.0", {});
  desk.rest();
  CHECK_FALSE(desk.page.needs_workbench);
}

TEST_CASE("The player asks for the workbench for each tool, and its run stays", "[player]") {
  for (const char* action : {"export", "source", "write_code", "homework", "sweep.begin", "draw.begin", "view.plots"}) {
    INFO(action);
    PlayerDesk desk;
    desk.app->open({.scenario = "tour/one_server"});
    desk.arrive();
    const std::string hash = desk.state("records_hash");
    REQUIRE_FALSE(desk.page.needs_workbench);
    desk.app->ask(action);
    desk.rest();
    CHECK(desk.page.needs_workbench);
    CHECK(desk.state("records_hash") == hash);
    CHECK(desk.state("notice").empty());
  }
}

TEST_CASE("The player opens nothing for a student with homework, and reports no error of its own", "[player]") {
  PlayerDesk desk;
  SECTION("homework") {
    desk.page.notes[kCurrentHomework] = "homework/1";
    desk.app->open({.scenario = "tour/one_server"});
  }
  SECTION("a link that it cannot read") { desk.app->open_link("v1.damaged"); }
  CHECK(desk.page.needs_workbench);
  CHECK_FALSE(desk.app->wants_frame(1));
  CHECK(desk.app->hand_over().empty());
}

}  // namespace netsplit::player_test
