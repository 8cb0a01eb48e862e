// The state of all nodes side by side at the desk, and two of them compared.
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "tests/web/app/hands.h"

namespace netsplit::state_test {

namespace {

/// The state of all nodes of the leader's crash, in place of the stage.
struct Table : LeaderCrash {
  Table() : LeaderCrash("State", 0.6f) {
    click("view.large");
    rest();
  }
};

}  // namespace

TEST_CASE("logs stand in rows and fields in columns, and a node's name chooses it") {
  Table t;
  CHECK(t.widget("state.log").height() > 5 * 40);
  t.click("state.node.s2");
  CHECK(selected(t) == 1);
}

TEST_CASE("a log marks what is applied, and is dragged back to its earlier entries") {
  Table t;
  t.scrub_to(0.95f);
  const auto shown = [&](const std::string& words) {
    std::set<std::string> ids;
    for (const auto& [id, place] : t.widgets("state.mark."))
      if (id.find(words) != std::string::npos) ids.insert(id);
    return ids;
  };
  CHECK_FALSE(shown("applied ").empty());
  const auto latest = shown("Entry ");
  const auto drag = [&](float by) {
    const ImVec2 from = middle(t.widget("state.log"));
    finger_down(t, from);
    finger_at(t, {from.x + by, from.y});
    finger_up(t);
  };
  drag(300);
  CHECK_FALSE(shown("Entry ").empty());
  CHECK(shown("Entry ") != latest);
  drag(-320);
  CHECK(shown("Entry ") == latest);
}

TEST_CASE("the replicas of a partition mark their offsets") {
  Table t;
  REQUIRE(t.app->open_named("kafka/watermark_truncation"));
  t.rest();
  t.pause();
  t.app->seek_to(std::chrono::seconds{3});
  t.arrive();
  show_tab(t, "State");
  std::string marks;
  for (const auto& [id, place] : t.widgets("state.mark.")) marks += id;
  for (const char* name : {"log start ", "log end ", "high watermark "}) CHECK(marks.find(name) != std::string::npos);
}

TEST_CASE("a node is compared with another one and with itself at an earlier moment") {
  Table t;
  t.click("state.compare");
  t.click("compare.left.s1");
  t.click("compare.right.s3");
  CHECK(t.has_widget("compare.log"));
  CHECK_FALSE(t.has_widget("compare.moment"));
  t.click("compare.pin");
  CHECK(t.has_widget("compare.moment"));
  t.scrub_to(0.9f);
  CHECK(t.has_widget("compare.moment"));
  CHECK(t.has_widget("compare.log"));
}

TEST_CASE("two futures of a run are compared, the run itself stays as it is, and then nothing more is drawn") {
  Table t;
  t.scrub_to(0.2f);
  t.click("state.node.s2");
  t.press(ImGuiKey_C);
  t.arrive();
  REQUIRE(number(t, "commands") == 1);
  REQUIRE(number(t, "branches") == 1);
  t.click("state.compare");
  t.click("compare.left.s2");
  const std::string hash = t.state("hash");
  t.click("compare.future.0");
  t.rest(200);
  CHECK(t.has_widget("compare.log"));
  CHECK(number(t, "commands") == 1);
  CHECK(t.state("hash") == hash);
  t.move({5, 5});
  t.rest(200);
  CHECK(t.state("resting") == "true");
}

}  // namespace netsplit::state_test
