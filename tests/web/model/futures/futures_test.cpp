#include "web/model/futures/futures.h"

#include <catch2/catch_test_macros.hpp>

#include "core/link/link.h"
#include "core/scenario/run.h"
#include "core/scenario/settings.h"
#include "tests/web/app/desk.h"
#include "tests/web/app/hands.h"

namespace netsplit::futures_test {
namespace {

const std::string kAttempts = "/nodes/1/config/steps/1/attempts";

struct Player : Desk {
  using Desk::Desk;
  void stand_at(int second) {
    app->seek_to(std::chrono::seconds{second});
    arrive();
  }
  /// Until what was turned is on the screen.
  void make() {
    rest(3);
    for (int i = 0; i < 20'000 && state("making") == "true"; ++i) frame();
    REQUIRE(state("making") == "false");
    rest(2);
  }
  std::string setting(const std::string& path) const {
    const auto link = decode_link(app->link_here());
    const Scenario& scenario = std::get<OpenedLink>(link).scenario;
    return std::get<std::string>(setting_at(scenario.text, path));
  }
};

/// The retry storm, half a minute on, with the shop in the inspector.
struct Storm : Player {
  explicit Storm(ImVec2 size = {1280, 800}) : Player(AppOptions(), nullptr, size) {
    REQUIRE(app->open_named("services/retry_storm"));
    open_pane("inspector");
    show_picture("network");
    stand_at(30);
  }
  void select_shop() { click(node("shop")); }
  /// So many people that a new run takes many frames.
  void crowd() {
    const std::string text = std::get<Scenario>(load_builtin("services/retry_storm")).text;
    REQUIRE(app->open_text(
        std::get<std::string>(with_settings(text, std::vector<Setting>{{"shoppers/config/rate", "2000"}})),
        "crowd.json"));
    show_picture("network");
    stand_at(30);
  }
};

}  // namespace

TEST_CASE("a number in the inspector is turned, and the run is made anew at the same moment") {
  Storm desk;
  const std::string before = desk.state("hash");
  desk.select_shop();
  desk.click("knob." + kAttempts);
  const Rect slider = desk.widget("knob.slider");
  desk.drag({slider.min.x + slider.width() / 3, slider.min.y + 16}, {slider.min.x + 2, slider.min.y + 16});
  desk.make();
  CHECK(desk.setting(kAttempts) == "1");
  CHECK(desk.time() == 30'000'000'000);
  CHECK(desk.state("hash") != before);
  CHECK(desk.has_widget("future.before"));

  desk.press(ImGuiKey_Escape);
  desk.press({ImGuiMod_Ctrl, ImGuiKey_Z});
  desk.make();
  CHECK(desk.setting(kAttempts) == "4");
  CHECK(desk.state("hash") == before);
}

TEST_CASE("while a hand is still on the slider, the new run is seen to grow, and says how clients fare so far") {
  Storm desk;
  desk.crowd();
  const std::string before = desk.state("hash");
  desk.select_shop();
  desk.click("knob." + kAttempts);
  const Rect slider = desk.widget("knob.slider");
  const auto draw_to = [&](float share) { desk.move({slider.min.x + slider.width() * share, slider.min.y + 16}); };
  draw_to(0.3f);
  ImGui::GetIO().AddMouseButtonEvent(0, true);
  desk.rest(2);
  draw_to(0.15f);
  desk.rest(2);
  REQUIRE(desk.state("making") == "true");
  const float begun = desk.widget("scrubber.coming").width();
  CHECK(begun > 0);
  // What it is turned to next has an answer at once, too, though the first run is not there yet.
  draw_to(0);
  desk.rest(2);
  REQUIRE(desk.has_widget("scrubber.coming"));
  desk.make();
  CHECK_FALSE(desk.has_widget("scrubber.coming"));
  CHECK(desk.setting(kAttempts) == "1");
  CHECK(desk.state("hash") != before);
  CHECK(desk.state("beside") == "attempts 4");
  ImGui::GetIO().AddMouseButtonEvent(0, false);
  desk.make();
  CHECK(desk.setting(kAttempts) == "1");
}

TEST_CASE("all that one hand does to a setting is one undo step, and what was there before stays beside it") {
  Storm desk;
  desk.select_shop();
  desk.click("knob." + kAttempts);
  desk.click("knob.less");
  desk.make();
  desk.click("knob.less");
  desk.make();
  CHECK(desk.setting(kAttempts) == "2");
  CHECK(desk.state("beside") == "attempts 4");
  desk.press(ImGuiKey_Escape);
  desk.press({ImGuiMod_Ctrl, ImGuiKey_Z});
  desk.make();
  CHECK(desk.setting(kAttempts) == "4");
  desk.press({ImGuiMod_Ctrl, ImGuiKey_Y});
  desk.make();
  CHECK(desk.setting(kAttempts) == "2");
}

TEST_CASE("a value is typed, and the arrow keys turn it") {
  Storm desk;
  desk.select_shop();
  desk.click("knob." + kAttempts);
  desk.type("3");
  desk.press(ImGuiKey_Enter);
  desk.make();
  CHECK(desk.setting(kAttempts) == "3");
  desk.press(ImGuiKey_UpArrow);
  desk.make();
  CHECK(desk.setting(kAttempts) == "4");
  desk.press(ImGuiKey_DownArrow);
  desk.press(ImGuiKey_DownArrow);
  desk.make();
  CHECK(desk.setting(kAttempts) == "2");
  CHECK(desk.time() == 30'000'000'000);
}

TEST_CASE("a value that does not fit is refused, and the run stays") {
  Storm desk;
  const std::string before = desk.state("hash");
  desk.app->ask("select.shop");
  desk.rest();
  desk.click("knob." + kAttempts);
  desk.type("1000");
  desk.press(ImGuiKey_Enter);
  desk.make();
  CHECK(desk.state("hash") == before);
}

TEST_CASE("the other future plays on the same clock, and the two can change places") {
  Storm desk;
  const std::string before = desk.state("hash");
  desk.app->ask("select.shop");
  desk.rest();
  desk.app->ask("less." + kAttempts);
  desk.make();
  const std::string after = desk.state("hash");
  REQUIRE(after != before);
  desk.click("future.before");
  desk.rest();
  CHECK(desk.has_widget("beside.head"));
  CHECK(desk.widget("beside.own").max.x <= desk.widget("beside.head").min.x);
  desk.click("beside.go_over");
  desk.make();
  CHECK(desk.state("hash") == before);
  CHECK(desk.state("beside") == "attempts 3");
  CHECK(desk.time() == 30'000'000'000);
  desk.click("beside.close");
  desk.rest();
  CHECK_FALSE(desk.has_widget("beside.head"));
  CHECK_FALSE(desk.has_widget("future.before"));
}

TEST_CASE("a future that was cut off leaves the time line where it parts, and is seen beside this one") {
  Storm desk;
  const std::string before = desk.state("hash");
  desk.app->seek_to(std::chrono::seconds{5});
  desk.arrive();
  desk.crash("stock");
  desk.app->seek_to(std::chrono::seconds{30});
  desk.arrive();
  const std::string crashed = desk.state("hash");
  const Rect lane = desk.widget("future.branch.0");
  CHECK(lane.min.y >= desk.widget("scrubber").max.y);
  desk.click("future.branch.0");
  desk.make();
  CHECK(desk.has_widget("beside.head"));
  desk.click("beside.go_over");
  desk.make();
  CHECK(desk.state("hash") == before);
  CHECK(desk.state("branches") == "1");
  desk.click("beside.go_over");
  desk.make();
  CHECK(desk.state("hash") == crashed);
}

TEST_CASE("each run that can be laid beside this one can take its place, with a link to it, and the way back stays") {
  for (const std::string id : {"script.1", "hand.0", "seed.8"}) {
    INFO(id);
    Player desk;
    REQUIRE(desk.app->open_named("raft/leader_crash"));
    for (const auto& [at, node] : {std::pair{3, "s4"}, std::pair{6, "s5"}}) {
      desk.stand_at(at);
      desk.crash(node);
    }
    desk.stand_at(8);
    const std::string before = desk.state("hash");
    desk.app->ask("beside." + id);
    desk.make();
    REQUIRE(desk.has_widget("beside.head"));
    desk.click("beside.go_over");
    desk.make();
    CHECK(desk.state("hash") != before);
    CHECK(desk.time() == 8'000'000'000);
    CHECK(desk.standing("s5") == "down");
    CHECK(desk.state("commands") == (id == "hand.0" ? "1" : "2"));

    const auto opened = decode_link(desk.app->link_here());
    const auto& [link, scenario] = std::get<OpenedLink>(opened);
    ScenarioRun run(scenario, link.commands, link.reached);
    while (!run.advance(100'000)) {}
    CHECK(run.world().records_hash() == link.records_hash);

    CHECK(desk.has_widget("future.before"));
    desk.click("beside.go_over");
    desk.make();
    CHECK(desk.state("hash") == before);
    desk.press({ImGuiMod_Ctrl, ImGuiKey_Z});
    desk.make();
    CHECK(desk.state("hash") != before);
  }
}

TEST_CASE("what was done by hand is done in the other run, too, at its time") {
  Storm desk;
  desk.app->seek_to(std::chrono::seconds{20});
  desk.arrive();
  desk.crash("stock");
  desk.app->seek_to(std::chrono::seconds{25});
  desk.arrive();
  desk.app->ask("select.shop");
  desk.rest();
  desk.app->ask("less." + kAttempts);
  desk.make();
  CHECK(desk.state("commands") == "1");
  CHECK(desk.standing("stock") == "down");
}

TEST_CASE("with a finger on a phone a setting is turned as well") {
  Storm desk(kPhone);
  desk.app->ask("select.shop");
  desk.rest();
  const auto bring = [&](const std::string& id) {
    for (int i = 0; i < 20 && desk.widget(id).max.y > kPhone.y; ++i) wheel(desk, {195, 800}, -1);
  };
  bring("knob." + kAttempts);
  tap(desk, "knob." + kAttempts);
  bring("knob.less");
  CHECK(desk.widget("knob.less").height() >= 40);
  tap(desk, "knob.less");
  desk.make();
  CHECK(desk.setting(kAttempts) == "3");
  tap(desk, "future.before");
  desk.rest();
  CHECK(desk.widget("beside.own").max.y <= desk.widget("beside.head").min.y);
}

TEST_CASE("the text view has the settings of what is selected, and the other futures") {
  Storm desk;
  desk.app->ask("select.shop");
  desk.rest(40);
  CHECK(desk.page.mirror.find("Attempts: 3 instead of 4") != std::string::npos);
  desk.app->ask("less." + kAttempts);
  desk.make();
  desk.idle(2);
  CHECK(desk.page.mirror.find("Show beside this run: before the change: attempts 4") != std::string::npos);
}

}  // namespace netsplit::futures_test
