// What fails in one part of the page is told there, and takes nothing else along. That a division by zero is survived, too, is
// tested in a browser (tests/browser/faults.test.mjs): here it would end the program.
#include "web/base/fault_guard.h"

#include <set>

#include "tests/web/app/hands.h"

namespace netsplit::faults_test {
namespace {

constexpr const char* kOnPurpose = "an error in the program (on purpose)";

/// What is to be seen.
std::set<std::string> ids(const Desk& desk, const std::string& prefix = "") {
  std::set<std::string> out;
  for (const auto& [id, box] : desk.widgets(prefix)) out.insert(id);
  return out;
}

/// Opens a scenario and stands in the midst of it.
struct Watched : Desk {
  explicit Watched(ImVec2 size = {1280, 800}) : Desk({}, nullptr, size) {
    REQUIRE(app->open_named("raft/leader_crash"));
    for (const char* pane : {"lesson", "inspector", "lower"}) open_pane(pane);
    run_to(0.3f);
    pause();
  }
  void fail(const char* part) {
    app->faults().provoke(part, "throws");
    rest(2);
  }
  void heal(const char* part) { app->faults().provoke(part, {}); }
};

}  // namespace

TEST_CASE("each part that fails says so in its place, all others go on, and it comes back by itself") {
  for (const char* part : {"The stage", "The top bar", "The lesson", "The inspector", "The timeline", "The lower panel",
                           "The sentence", "The foot bar"}) {
    INFO(part);
    Watched desk;
    const auto before = ids(desk, "pane.");
    desk.fail(part);
    CHECK(desk.has_widget("fault." + std::string(part)));
    CHECK(desk.app->faults().sentence(part) == std::string(part) + " failed: " + kOnPurpose + ".");
    CHECK(ids(desk, "pane.").size() == before.size());  // that of the fault in place of its own
    const std::int64_t shown = desk.time();
    desk.press(ImGuiKey_Home);
    desk.arrive();
    CHECK(desk.time() < shown);
    desk.heal(part);
    desk.rest(50);  // more than the second that it waits
    CHECK_FALSE(desk.has_widget("fault." + std::string(part)));
    CHECK(ids(desk, "pane.") == before);
  }
}

TEST_CASE("each view that fails says so in its tab, and the next tab is as ever") {
  Watched desk;
  for (const char* view :
       {"Events", "Space-time", "History", "Traces", "Plots", "State", "Sweep", "Explore", "Faults"}) {
    INFO(view);
    show_tab(desk, view);
    CHECK_FALSE(desk.has_widget("fault." + std::string(view)));
    desk.fail(view);
    CHECK(desk.has_widget("fault." + std::string(view)));
    CHECK(desk.has_widget("pane.stage"));
  }
}

TEST_CASE("what fails half-way through its drawing leaves nothing begun behind") {
  Watched desk;
  const auto before = ids(desk);
  FaultGuard& faults = desk.app->faults();
  desk.fail("The stage");
  // A tab in a child window in the lower pane.
  faults.provoke("Events", "throws");
  desk.rest(2);
  faults.provoke("Events", {});
  desk.heal("The stage");
  desk.rest(100);
  CHECK(ids(desk) == before);
}

TEST_CASE("a sheet that fails is closed and names itself") {
  Watched desk;
  desk.fail("The gallery");
  desk.app->show("gallery");
  desk.rest();
  CHECK(desk.state("sheet") == "0");
  CHECK(desk.state("notice").starts_with("The gallery failed: "));
  desk.heal("The gallery");
  desk.rest(50);
  desk.click("top.title");
  desk.rest();
  CHECK(desk.state("sheet") == "1");
}

TEST_CASE("a card whose picture fails says so, and the others have theirs") {
  Desk desk;
  desk.app->faults().provoke("picture/tour/fallacies", "throws");
  desk.app->open_start();
  desk.rest();
  for (int i = 0; i < 500 && !desk.has_widget("gallery.picture.tour/clocks"); ++i) desk.frame();
  CHECK(desk.has_widget("gallery.picture.tour/one_server"));
  CHECK(desk.has_widget("gallery.fault.tour/fallacies"));
  CHECK_FALSE(desk.has_widget("gallery.picture.tour/fallacies"));
  desk.click("gallery.tour/fallacies");
  CHECK(desk.state("scenario") == "tour/fallacies");
}

TEST_CASE(
    "a run in which an event fails ends before it, with all that was done to it, and goes on when something else is "
    "done") {
  Watched desk;
  const std::int64_t fails_at = desk.time();
  desk.app->provoke("event", "throws");
  desk.scrub_to(0.1f);
  REQUIRE(desk.time() < fails_at);
  desk.crash("s2");
  desk.press(ImGuiKey_End);
  desk.arrive();
  desk.scrub_to(0.9f);
  CHECK(desk.time() < fails_at + 50'000'000);  // the next event of a role
  CHECK(desk.time() > fails_at / 2);
  CHECK(desk.state("notice").find("the next event fails on an error in the program (on purpose).") !=
        std::string::npos);
  CHECK(desk.state("stopped") == "true");
  CHECK(desk.state("commands") == "1");
  CHECK(desk.standing("s2") == "down");
  desk.scrub_to(0.1f);
  CHECK(desk.time() < fails_at / 2);
  CHECK(desk.app->open_named("raft/steady_state"));
  desk.run_to(0.9f);
  CHECK(desk.state("stopped") == "false");
}

TEST_CASE("what is asked for and fails is told, and the run stays") {
  Watched desk;
  const std::string hash = desk.state("hash");
  desk.app->faults().provoke("request", "throws");
  desk.press(ImGuiKey_End);
  CHECK(desk.state("notice").starts_with("This failed: "));
  desk.app->faults().provoke("request", {});
  CHECK(desk.state("hash") == hash);
}

TEST_CASE("when the verdict cannot be found it is unknown, and never that all is well") {
  Watched desk;
  desk.fail("The verdict");
  CHECK(desk.state("verdict").starts_with("The verdict failed: "));
  desk.heal("The verdict");
  desk.rest(50);
  CHECK(desk.state("verdict").find("All ") != std::string::npos);
}

TEST_CASE("the text view that fails keeps no one from using the page") {
  Watched desk;
  desk.fail("The text view");
  CHECK(desk.state("notice").starts_with("The text view failed: "));
  desk.heal("The text view");
  desk.page.mirror.clear();
  desk.rest(50);
  desk.press(ImGuiKey_Home);
  desk.arrive();
  CHECK_FALSE(desk.page.mirror.empty());
}

TEST_CASE("a link is kept to come back to whenever there is another run") {
  std::string link;
  std::string hash;
  {
    Watched desk;
    REQUIRE(desk.app->link_to_keep());
    CHECK_FALSE(desk.app->link_to_keep());
    desk.crash("s2");
    link = desk.app->link_to_keep().value();
    hash = desk.state("hash");
  }
  Desk again;
  REQUIRE(again.app->open_link(link));
  again.arrive();
  CHECK(again.state("commands") == "1");
  CHECK(again.state("hash") == hash);
}

}  // namespace netsplit::faults_test
