#include "web/views/gallery/gallery.h"

#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/desk.h"

namespace netsplit::gallery_test {

namespace {

/// Raft's examples that are listed, in the order of their names.
std::vector<std::string> cards(const Desk& desk) {
  constexpr std::string_view kMark = "gallery.raft/";
  std::vector<std::string> out;
  for (const auto& [id, box] : desk.widgets(std::string(kMark))) out.push_back(id.substr(kMark.size()));
  return out;
}

/// Draws until all pictures that are to be seen are made.
void wait_for_pictures(Desk& desk) {
  desk.rest();
  for (int i = 0; i < 500 && desk.state("resting") != "true"; ++i) desk.frame();
  REQUIRE(desk.state("resting") == "true");
}

void wait_for_picture(Desk& desk, const std::string& name) {
  for (int i = 0; i < 500 && !desk.has_widget("gallery.picture." + name); ++i) desk.frame();
  CHECK(desk.has_widget("gallery.picture." + name));
}

/// Types slowly enough for the cards to follow.
void type(Desk& desk, const char* text) {
  desk.type(text);
  desk.rest();
}

void open_gallery(Desk& desk) {
  desk.app->open_named("raft/steady_state");
  desk.app->show("gallery");
  desk.pause();
}

}  // namespace

TEST_CASE("who asks for nothing meets a home screen that fills the window") {
  Desk desk;
  desk.app->set_reduced_motion(false);
  desk.app->open_start();
  desk.rest();
  CHECK(desk.state("sheet") == "1");
  CHECK(desk.widget("sheet.gallery").width() == 1280);
  CHECK(desk.widget("sheet.gallery").height() == 800);
  CHECK(desk.widgets("pane.").empty());
  desk.click("gallery.manual");
  CHECK(desk.page.browsed == "http://localhost/manual/index.html");
  CHECK(desk.state("scenario") == "raft/steady_state");
  desk.scroll_to("gallery.tour/one_server");
  wait_for_picture(desk, "tour/one_server");
}

TEST_CASE("what the run does under a sheet is not read out") {
  Desk desk;
  desk.app->set_reduced_motion(false);
  desk.app->open_first();
  desk.app->show("about");
  desk.rest();
  const std::string told = desk.page.status;
  for (int i = 0; i < 400; ++i) desk.frame();
  CHECK(std::stoll(desk.state("time_ns")) > 300'000'000);
  CHECK(desk.page.status == told);
}

TEST_CASE("the examples are a list without pictures, and the course has none of them") {
  Desk desk;
  open_gallery(desk);
  CHECK(cards(desk).empty());
  desk.click("gallery.go.examples");
  wait_for_pictures(desk);
  CHECK(cards(desk).size() >= 15);
  CHECK(desk.has_widget("gallery.correctness/stale_reads"));
  CHECK(desk.widgets("gallery.picture.").empty());
  CHECK(desk.widgets("gallery.course/").empty());
  desk.click("gallery.go.course");
  wait_for_pictures(desk);
  CHECK(desk.has_widget("home.diagrams.tour/consensus"));
  CHECK_FALSE(desk.has_widget("figure.picture"));
}

TEST_CASE("what is typed is looked for in titles and lessons, in capitals or not, and drives nothing else") {
  Desk desk;
  open_gallery(desk);
  type(desk, "CLOCK stretches");
  CHECK(cards(desk) == std::vector<std::string>{"stale_lease_read"});
  type(desk, " xyzzy plugh");
  CHECK(cards(desk).empty());
  desk.click("gallery.clear");
  CHECK(desk.has_widget("gallery.tour"));
  CHECK(desk.state("commands") == "0");
  type(desk, "does everything wrong");
  CHECK(desk.page.status.starts_with("A network that does everything wrong."));
  desk.press(ImGuiKey_Enter);
  desk.rest();
  CHECK(desk.state("sheet") == "0");
  CHECK(desk.state("scenario") == "raft/lossy_network");
}

TEST_CASE("what was typed is taken back letter by letter, and nothing found says how to see all") {
  Desk desk;
  open_gallery(desk);
  type(desk, "stretchesxqzjxqzj");  // Too far from any word to be taken for a typo.
  CHECK(cards(desk).empty());
  CHECK(desk.has_widget("gallery.all"));
  for (int i = 0; i < 8; ++i) desk.press(ImGuiKey_Backspace);
  desk.rest();
  CHECK(cards(desk) == std::vector<std::string>{"stale_lease_read"});
}

TEST_CASE("arrows walk over the cards, each is told, Escape leaves and Enter opens") {
  Desk desk;
  desk.app->open_named("raft/steady_state");
  desk.rest();
  desk.pause();
  const auto walk = [&] {
    desk.click("top.title");
    wait_for_pictures(desk);
    desk.press(ImGuiKey_DownArrow);
    CHECK(desk.page.status.starts_with("Start here: Take the tour."));
    desk.app->ask("point.tour/one_server");
    desk.rest(6);
    for (const ImGuiKey key : {ImGuiKey_DownArrow, ImGuiKey_RightArrow}) {
      desk.press(key);
      desk.rest();
    }
    return desk.page.status;
  };
  const std::string told = walk();
  CHECK(told.starts_with(title_of("tour/cap")));
  desk.press(ImGuiKey_Escape);
  desk.rest();
  CHECK(desk.state("sheet") == "0");
  CHECK(desk.state("scenario") == "raft/steady_state");
  CHECK(walk() == told);
  desk.press(ImGuiKey_Enter);
  desk.rest();
  CHECK(desk.state("sheet") == "0");
  INFO(told << " and " << desk.page.title);
  CHECK(told.starts_with(desk.page.title.substr(0, desk.page.title.find(" \xe2\x80\x93 "))));
}

TEST_CASE("a lesson that was begun comes first on the next visit, and goes on where it was left") {
  Page page;
  {
    Desk desk({}, &page);
    desk.app->open_start();
    desk.rest();
    CHECK_FALSE(desk.has_widget("gallery.begin"));
    desk.click("gallery.go.examples");
    desk.click("gallery.raft/steady_state");
    desk.click("lesson.begin");
    desk.rest();
    CHECK(page.lesson.find("Step 1 of 5") != std::string::npos);
    desk.click("lesson.next");
    desk.rest();
    CHECK(page.lesson.find("Step 2 of 5") != std::string::npos);
  }
  page.lesson.clear();
  Desk again({}, &page);
  again.app->open_start();
  again.rest();
  again.click("gallery.begin");
  again.rest();
  CHECK(again.state("sheet") == "0");
  CHECK(page.lesson.find("Step 2 of 5") != std::string::npos);
}

TEST_CASE("what somebody wrote is the first thing in the gallery on the next visit, with a picture, and opens again") {
  constexpr const char* kShop =
      R"({"version": 1, "title": "My shop", "until": "20s", "nodes": [{"name": "s1..s3", "role": "raft.server"}]})";
  Page page;
  {
    Desk desk({}, &page);
    page.notes["mine/"] = "yes";
    REQUIRE(desk.app->open_text(kShop, "shop"));
    CHECK(page.notes["mine/shop"] == kShop);
  }
  page.notes["mine"] = "shop\tMy shop\nold\tBroken since\n";
  page.notes["mine/old"] = "{";
  Desk again({}, &page);
  again.app->open_start();
  wait_for_pictures(again);
  CHECK(again.has_widget("gallery.picture.mine/shop"));
  CHECK(again.widget("gallery.mine/shop").max.y < again.widget("gallery.tour/one_server").min.y);
  CHECK(again.app->probe("gallery").find(R"("title":"My scenarios")") != std::string::npos);
  again.click("gallery.manage");
  again.rest();
  CHECK(page.browsed == "mine/");
  again.click("gallery.mine/shop");
  again.rest();
  CHECK(again.state("scenario") == "shop");
  CHECK_FALSE(again.app->open_named("mine/gone"));
  CHECK(again.state("notice").find("this browser has no scenario of that name") != std::string::npos);
}

TEST_CASE("a path is shown chapter by chapter, is remembered, and its next lesson stands at the end of each") {
  Page page;
  Desk desk({}, &page);
  open_gallery(desk);
  desk.click("gallery.path.on_call");
  desk.rest();
  CHECK(page.notes["path"] == "on_call");
  CHECK(desk.has_widget("gallery.course/retry_storm"));
  CHECK(desk.app->probe("gallery").find("The database failed over") != std::string::npos);
  desk.click("gallery.begin");
  desk.rest();
  CHECK(desk.state("scenario") == "course/retry_storm");
  REQUIRE(desk.app->open_named("course/retry_storm"));
  desk.app->learn("go.99", {});
  desk.rest();
  CHECK(page.lesson.find("Next lesson: " + title_of("course/jitter")) != std::string::npos);
  desk.click("lesson.on");
  desk.rest();
  CHECK(desk.state("scenario") == "course/jitter");
}

TEST_CASE("the list beside the picture leads the keyboard to its cards, without being read out twice") {
  Page page;
  Desk desk({}, &page);
  open_gallery(desk);
  desk.rest();
  page.status.clear();
  desk.app->ask("point.time/watchdog");
  desk.rest(6);
  const Rect card = desk.widget("gallery.time/watchdog");
  CHECK(card.min.y > 0);
  CHECK(card.max.y < 800);
  CHECK(page.status.empty());
  desk.press(ImGuiKey_Enter);
  desk.rest();
  CHECK(desk.state("scenario") == "time/watchdog");
  CHECK(desk.app->probe("gallery").empty());
}

TEST_CASE("on a phone the cards are rows, pushing them opens nothing, and a tap does") {
  Desk desk({}, nullptr, {390, 844});
  ImGui::GetIO().AddMouseSourceEvent(ImGuiMouseSource_TouchScreen);
  desk.app->open_start();
  desk.rest();
  const Rect before = desk.widget("gallery.tour/fallacies");
  CHECK(before.width() > 300);
  CHECK(before.height() >= 44);
  desk.drag({195, 760}, {195, 460});
  CHECK(desk.widget("gallery.tour/fallacies").min.y < before.min.y - 150);
  CHECK(desk.state("sheet") == "1");
  desk.click("gallery.tour/fallacies");
  CHECK(desk.state("scenario") == "tour/fallacies");
  CHECK(desk.state("sheet") == "0");
}

TEST_CASE("from a path, the first screen comes back where it was left") {
  Desk desk({}, nullptr, {390, 844});
  desk.app->open_start();
  desk.rest();
  const float left_at = desk.scroll_to("gallery.path.interview").min.y;
  desk.click("gallery.path.interview");
  CHECK_FALSE(desk.has_widget("gallery.tour"));
  desk.click("gallery.back");
  desk.rest();
  CHECK(desk.widget("gallery.path.interview").min.y == left_at);
}

}  // namespace netsplit::gallery_test
