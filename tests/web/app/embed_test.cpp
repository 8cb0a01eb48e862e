// Embeds of every size and with every choice of controls.
#include <catch2/catch_test_macros.hpp>

#include "tests/thorough.h"
#include "tests/web/app/desk.h"

namespace netsplit::embed_test {

namespace {

bool has(const std::string& text, std::string_view words) { return text.find(words) != std::string::npos; }

constexpr ImVec2 kSizes[] = {{320, 240}, {390, 500}, {480, 320}, {640, 420}, {960, 600}};

AppOptions embed(std::string view, std::string controls) {
  return {.embed = true, .view = std::move(view), .controls = std::move(controls)};
}

/// Everything that can be pressed lies in the window.
void check_inside(const Desk& desk, ImVec2 size) {
  for (const char* id : {"transport.play", "scrubber", "embed.open", "notice", "pane.stage", "pane.large"}) {
    if (!desk.has_widget(id)) continue;
    INFO(id);
    const Rect box = desk.widget(id);
    CHECK(box.min.x >= 0);
    CHECK(box.min.y >= 0);
    CHECK(box.max.x <= size.x);
    CHECK(box.max.y <= size.y);
  }
}

}  // namespace

TEST_CASE("an embed of 320 by 240 shows the stage without a top bar, and plays when its address says so") {
  Desk desk({.embed = true, .autoplay = true}, nullptr, {320, 240});
  desk.app->set_reduced_motion(false);
  REQUIRE(desk.app->open_named("raft/steady_state"));
  desk.rest();
  CHECK(desk.state("playing") == "true");
  desk.pause();
  const std::int64_t before = desk.time();
  CHECK(desk.has_widget("pane.stage"));
  CHECK_FALSE(desk.has_widget("top.share"));
  desk.click("transport.play");
  desk.rest(10);
  CHECK(desk.time() > before);
}

TEST_CASE("an embed shows the diagram of its family, unless its address asks for the stage") {
  for (const auto& [view, picture] : {std::pair{"", "diagram"}, std::pair{"stage", "network"}}) {
    Desk desk(embed(view, ""), nullptr, {640, 420});
    REQUIRE(desk.app->open_named("raft/steady_state"));
    desk.rest();
    CHECK(desk.state("picture") == picture);
    desk.click(desk.node("s1"));
    CHECK(desk.state("selection") == "1");
  }
}

TEST_CASE("an embed waits for its reader, unless its address lets it play") {
  Desk desk({.embed = true});
  desk.app->set_reduced_motion(false);
  REQUIRE(desk.app->open_named("raft/steady_state"));
  desk.rest(10);
  CHECK(desk.state("playing") == "false");
}

TEST_CASE("an embed without controls is only a picture and a mark, at every size and with every view") {
  for (const ImVec2 size : std::span(kSizes).first(thorough(std::size(kSizes), std::size_t{2})))
    for (const char* view :
         {"stage", "lesson", "events", "spacetime", "history", "traces", "plots", "dashboard", "state", "faults"}) {
      INFO(view << " at " << size.x << " by " << size.y);
      Desk desk(embed(view, "none"), nullptr, size);
      REQUIRE(desk.app->open_named("raft/steady_state"));
      desk.rest();
      const bool stage = view == std::string_view("stage") || view == std::string_view("lesson");
      CHECK(desk.has_widget(stage ? "pane.stage" : "pane.large"));
      CHECK_FALSE(desk.has_widget(stage ? "pane.large" : "pane.stage"));
      CHECK(desk.has_widget("embed.open"));
      for (const char* not_there : {"transport.play", "stage/cut", "scrubber", "top.share", "tabs.Events"})
        CHECK_FALSE(desk.has_widget(not_there));
      CHECK(desk.state("notice").empty());
      CHECK(desk.state("playing") == "false");
      check_inside(desk, size);
    }
}

TEST_CASE("an embed with small controls has the transport and no tabs, at every size") {
  for (const ImVec2 size : kSizes)
    for (const char* view : {"", "lesson", "events"}) {
      INFO(view << " at " << size.x << " by " << size.y);
      Desk desk(embed(view, "min"), nullptr, size);
      REQUIRE(desk.app->open_named("raft/steady_state"));
      desk.rest();
      CHECK(desk.has_widget("transport.play"));
      CHECK(desk.has_widget("scrubber"));
      CHECK(desk.has_widget(view == std::string_view("events") ? "pane.large" : "pane.stage"));
      CHECK_FALSE(desk.has_widget("tabs.Events"));
      check_inside(desk, size);
    }
}

TEST_CASE("an embed with all controls has speed and tabs where there is room, and the small ones where there is none") {
  for (const ImVec2 size : kSizes) {
    INFO(size.x << " by " << size.y);
    Desk desk(embed("", "full"), nullptr, size);
    REQUIRE(desk.app->open_named("raft/steady_state"));
    desk.rest();
    const bool room = size.y >= 340;
    CHECK(desk.has_widget("pane.stage"));
    CHECK(desk.has_widget("transport.play"));
    CHECK(desk.has_widget("tabs.Stage") == room);
    check_inside(desk, size);
  }
  Desk large(embed("", "full"), nullptr, {960, 600});
  REQUIRE(large.app->open_named("raft/steady_state"));
  large.rest();
  CHECK(large.has_widget("transport.speed"));
}

TEST_CASE("an embedded lesson keeps its text and its picture together through every step, at every size") {
  for (const char* controls : {"min", "full"})
    for (const ImVec2 size : kSizes) {
      Desk desk(embed("lesson", controls), nullptr, size);
      REQUIRE(desk.app->open_named("raft/leader_crash"));
      desk.rest();
      for (const char* button :
           {"lesson.begin", "lesson.next", "lesson.next", "lesson.next", "lesson.next", "lesson.leave"}) {
        INFO(controls << " at " << size.x << " by " << size.y << ", after " << button);
        desk.click(button);
        desk.rest();
        REQUIRE(desk.has_widget("lesson.page"));
        REQUIRE(desk.has_widget("pane.stage"));
        const Rect text = desk.widget("pane.lesson");
        const Rect stage = desk.widget("pane.stage");
        CHECK((text.max.x <= stage.min.x || text.min.y >= stage.max.y));
        CHECK(text.max.y <= size.y);
        CHECK(std::min(stage.width(), stage.height()) >= 110);
      }
    }
}

TEST_CASE("the view that an embedded lesson's step refers to stands below the stage, until another step needs none") {
  Desk desk(embed("lesson", "min"), nullptr, {960, 600});
  REQUIRE(desk.app->open_named("raft/leader_crash"));
  desk.app->learn("go.2", {});
  desk.rest();
  CHECK(desk.widget("pane.step_view").min.y == desk.widget("pane.stage").max.y);
  desk.app->learn("go.3", {});
  desk.rest();
  CHECK_FALSE(desk.has_widget("pane.step_view"));
}

TEST_CASE("the events below an embedded lesson's stage can be read to their ends") {
  Desk desk(embed("lesson", "min"), nullptr, {640, 420});
  REQUIRE(desk.app->open_named("raft/leader_crash"));
  desk.app->learn("go.2", {});
  desk.arrive();
  for (const Duration at : {ms(5165), ms(5205), ms(5250)}) {
    desk.app->seek_to(at);
    desk.arrive();
    desk.rest();
    CHECK(desk.widgets("event.").size() >= 4);
    CHECK(desk.widgets("cut_event.").empty());
  }
}

TEST_CASE("what an address asks for in vain is said in one line that fits, at every size") {
  for (const ImVec2 size : kSizes) {
    INFO(size.x << " by " << size.y);
    {
      Desk desk(embed("nothing", ""), nullptr, size);
      REQUIRE(desk.app->open_named("raft/steady_state"));
      desk.rest();
      CHECK(has(desk.state("notice"), "no view \"nothing\""));
      CHECK(desk.has_widget("pane.stage"));
      CHECK_FALSE(desk.has_widget("pane.large"));
      check_inside(desk, size);
    }
    Desk desk(embed("", "all"), nullptr, size);
    REQUIRE(desk.app->open_named("raft/steady_state"));
    desk.rest();
    CHECK(has(desk.state("notice"), "none, min or full"));
    CHECK(desk.has_widget("transport.play"));
    check_inside(desk, size);
  }
}

TEST_CASE("an embed says over its picture that nobody is served, and nothing while all is well") {
  for (const auto& [view, controls] : {std::pair{"stage", "none"}, std::pair{"stage", "min"}, std::pair{"", "none"}})
    for (const ImVec2 size : kSizes) {
      INFO(view << ", " << controls << " at " << size.x << " by " << size.y);
      Desk desk(embed(view, controls), nullptr, size);
      REQUIRE(desk.app->open_named("services/retry_storm"));
      desk.rest();
      CHECK_FALSE(desk.has_widget("stage.badge"));
      desk.app->seek_to(std::chrono::seconds{40});
      desk.arrive();
      CHECK(has(desk.state("verdict"), "Nobody has been served for"));
      REQUIRE(desk.has_widget("stage.badge"));
      const Rect badge = desk.widget("stage.badge");
      CHECK(badge.min.x >= 0);
      CHECK(badge.max.x <= size.x);
    }
}

TEST_CASE("an embed's badge stands above its diagram, at every size") {
  for (const ImVec2 size : kSizes) {
    INFO(size.x << " by " << size.y);
    Desk desk(embed("", "min"), nullptr, size);
    REQUIRE(desk.app->open_named("raft/half_cut_leader"));
    desk.rest();
    CHECK_FALSE(desk.has_widget("stage.badge"));
    desk.app->seek_to(std::chrono::seconds{13});
    desk.arrive();
    CHECK(desk.widget("stage.badge").max.y <= desk.widget("diagram").min.y);
    CHECK(desk.widget("stage.badge").max.x <= size.x);
  }
}

TEST_CASE("the mark of an embed leads to its very run in Netsplit") {
  std::string address, hash;
  {
    Desk desk({.embed = true, .controls = "none"}, nullptr, {480, 320});
    REQUIRE(desk.app->open_named("raft/steady_state"));
    desk.rest();
    hash = desk.state("hash");
    desk.click("embed.open");
    address = desk.page.browsed;
  }
  Desk whole;
  REQUIRE(whole.app->open_link(address.substr(address.find('#') + 1)));
  whole.arrive();
  CHECK(has(whole.state("notice"), "Exactly the same run"));
  CHECK(whole.state("hash") == hash);
  CHECK(whole.has_widget("top.share"));
}

TEST_CASE(
    "a name that matches no scenario is reported with the nearest ones, and an embed plays nothing in its place") {
  for (const char* name : {"raft/leader_crsh", "leader_crash", "course/leader-crash"}) {
    INFO(name);
    for (const char* view : {"", "figure", "lesson"}) {
      Desk desk(embed(view, ""), nullptr, {640, 420});
      desk.app->open({.scenario = name});
      desk.idle(60);
      CHECK(has(desk.state("notice"), R"(did you mean "raft/leader_crash")"));
      CHECK(desk.has_widget("notice"));
      CHECK(desk.nodes().empty());
    }
  }
  Desk desk;
  desk.page.notes["mine"] = "shop\tMy shop\n";
  desk.app->open({.scenario = "mine/shpo"});
  CHECK(has(desk.state("notice"), R"(did you mean "mine/shop"?)"));
  CHECK_FALSE(desk.app->open_named("nothing_like_any_of_these"));
  CHECK_FALSE(has(desk.state("notice"), "did you mean"));
}

}  // namespace netsplit::embed_test
