// A lesson as a learner goes through it: reads, guesses wrong, watches, breaks things, comes back tomorrow.
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/scenario/teaching/listing.h"
#include "imgui_internal.h"
#include "scenarios_embedded.h"
#include "tests/sample.h"
#include "tests/thorough.h"
#include "tests/web/app/hands.h"
#include "web/base/widgets/text_fields.h"

namespace netsplit::lesson_test {

namespace {

constexpr const char* kCrash = "raft/leader_crash";

bool has(const std::string& text, std::string_view words) { return text.find(words) != std::string::npos; }

/// Somebody before a scenario with a lesson.
struct Learner : Desk {
  explicit Learner(const char* scenario = kCrash, Page* another = nullptr, ImVec2 size = {1280, 800},
                   AppOptions options = {})
      : Desk(std::move(options), another, size), shown(another ? another : &page) {
    REQUIRE(app->open_named(scenario));
    rest();
  }
  /// Draws until the lesson says this: what is asked about is measured meanwhile.
  void says(std::string_view words) {
    for (int i = 0; i < 4000 && !has(shown->lesson, words); ++i) frame();
    INFO("the lesson says " << shown->lesson);
    INFO("and not " << words);
    REQUIRE(has(shown->lesson, words));
    rest();
  }
  /// Turns the wheel over the lesson's text until this is in sight, then clicks on it.
  void reach(const std::string& id) {
    rest();
    const Rect text = widget(has_widget("lesson.page") ? "lesson.page" : "pane.lesson");
    move({(text.min.x + text.max.x) / 2, (text.min.y + text.max.y) / 2});
    for (int i = 0; i < 60; ++i) {
      const Rect box = widget(id);
      if (box.min.y >= text.min.y && box.max.y <= text.max.y - 4) break;
      ImGui::GetIO().AddMouseWheelEvent(0, box.min.y < text.min.y ? 0.25f : -0.25f);
      rest(2);
    }
    click(id);
  }
  /// Draws until what is to be watched has been shown.
  void watch() {
    rest();
    const auto moves = [&] { return state("playing") == "true" || state("seeking") == "true"; };
    for (int i = 0; i < 4000 && moves(); ++i) frame();
    REQUIRE_FALSE(moves());
  }
  /// The same after an answer, which is told only once its moment has played.
  void tells(std::string_view words) {
    rest();
    app->learn("watch", {});
    says(words);
  }
  Page* shown;
};

}  // namespace

TEST_CASE("somebody predicts, is wrong, watches it happen, and reaches a goal that the engine sees") {
  // Played in small steps, and simply shown to somebody who wants no motion.
  for (const bool reduced : {false, true}) {
    INFO((reduced ? "without motion" : "with motion"));
    Learner learner;
    learner.app->set_reduced_motion(reduced);
    learner.click("lesson.begin");
    learner.says("Step 1 of 5. A leader at work");
    if (!reduced) {
      for (int i = 0; i < 1000 && learner.state("playing") == "false"; ++i) learner.frame();
      const std::int64_t begun = learner.time();
      CHECK(begun >= 4'800'000'000);
      CHECK(begun < 4'900'000'000);
    }
    learner.watch();
    CHECK(learner.time() == 5'000'000'000);
    learner.click("lesson.forward");
    learner.says("Step 2 of 5. Silence");
    learner.watch();
    learner.click("lesson.help");
    learner.says("lose patience; that is most of it");
    learner.reach("lesson.number");
    learner.type("20");
    learner.press(ImGuiKey_Space);
    CHECK(learner.state("playing") == "false");
    CHECK(learner.time() == 5'000'000'000);
    learner.press(ImGuiKey_Enter);
    learner.says("Now watch");
    learner.click("lesson.watch");
    if (!reduced) {
      learner.rest();
      CHECK(learner.state("playing") == "true");
    }
    learner.watch();
    CHECK(learner.time() == 5'250'000'000);
    learner.says("No. In this run it is 203 ms.");
    learner.click("lesson.next");
    learner.says("Step 3 of 5");
    learner.watch();
    learner.click("lesson.next");
    learner.says("Step 4 of 5");
    learner.reach("lesson.choice0");
    learner.tells("Not right. You answered");
    learner.says("The right answer is \xe2\x80\x9cs3, which was elected meanwhile");
    learner.says("It would like nothing better");
    learner.click("lesson.next");
    learner.says("Your goal");
    learner.watch();
    CHECK(learner.time() == 6'000'000'000);
    learner.click(learner.node("s3"));
    learner.click("node.crash");  // This is the goal's action, so the run goes on.
    learner.says("You did it");
    CHECK(learner.has_widget("lesson.reached"));
    CHECK(has(learner.page.status, "You did it"));
    learner.click("lesson.next");
    learner.says("Right predictions: 0 of 3. Goals reached: 1 of 1.");
    learner.click("lesson.on");
    CHECK(learner.state("scenario") == "course/split_brain");
  }
}

TEST_CASE("a lesson waits where it was left, and can be started again; an embed knows nothing of it") {
  Page page;
  {
    Learner learner(kCrash, &page);
    learner.click("lesson.begin");
    learner.watch();
    learner.click("lesson.forward");
    learner.watch();
    learner.reach("lesson.number");
    learner.type("200");
    learner.reach("lesson.answer");
    learner.tells("Yes. In this run it is 203 ms.");
  }
  CHECK(page.notes["last_lesson"] == kCrash);
  CHECK_FALSE(page.notes["lesson/raft/leader_crash"].empty());
  {
    Learner framed(kCrash, &page, {480, 600}, {.embed = true, .view = "lesson"});
    framed.says("Begin the lesson");
    framed.app->learn("go.3", {});
    framed.rest();
  }
  Learner again(kCrash, &page);
  again.says("Continue the lesson");
  again.click("lesson.begin");
  again.says("Yes. In this run it is 203 ms.");
  again.click("lesson.leave");
  again.says("Continue the lesson");
  again.open_pane("lesson");
  again.reach("lesson.again");
  again.says("Step 1 of 5");
  again.click("lesson.forward");
  again.rest();
  CHECK(again.has_widget("lesson.number"));
}

TEST_CASE("without the picture the whole of a lesson can be read and answered") {
  Learner learner("raft/majority_partition", nullptr, {1280, 800}, {.view = "lesson"});
  learner.says("why two leaders are not yet a disaster");
  learner.says(R"("text":"Begin the lesson","id":"go.0")");
  learner.app->learn("go.0", {});
  learner.says("Step 1 of 5. The cut");
  CHECK(has(learner.page.status, "Step 1 of 5"));
  learner.app->learn("go.1", {});
  learner.says("Yes. At 5.19 s there is one leader");
  learner.app->learn("choose.0", {});
  learner.says(R"("text":"Yes. At 5.19 s there is one leader","id":"","on":true)");  // the choice that was made
  learner.tells("No. At 5.19 s there are two leaders (correct in this run)");
  CHECK(learner.page.status == "Not right. You answered \xe2\x80\x9cYes. At 5.19 s there is one leader\xe2\x80\x9d.");
  learner.app->learn("go.2", {});
  learner.says("Your answer");
  learner.app->learn("type", "0");
  learner.tells("Yes. In this run it is 0.");
  learner.app->learn("leave", {});
  learner.says("Continue the lesson");
}

TEST_CASE("a lesson on a phone is a tab with room for fingers, and has the page's own field for a number") {
  use_platform_fields(true);
  for (const ImVec2 size : {ImVec2{320, 568}, ImVec2{390, 844}}) {
    INFO(size.x << " by " << size.y);
    Learner learner(kCrash, nullptr, size);
    learner.open_pane("lesson");
    learner.app->learn("go.0", {});
    learner.says("Step 1 of 5");
    const Rect forward = learner.widget("lesson.next");
    CHECK(forward.height() >= 40);
    CHECK(forward.max.x <= size.x);
    learner.click("lesson.next");
    learner.says("Step 2 of 5");
    learner.reach("lesson.number");
    CHECK(learner.widget("lesson.number").height() >= 40);
    type_into_field("lesson.number", "203");
    learner.rest();
    learner.reach("lesson.answer");
    learner.tells("Yes. In this run it is 203 ms.");
  }
  use_platform_fields(false);
}

TEST_CASE("on a phone the lesson is in front, and its beginning in sight") {
  for (const ImVec2 size : {ImVec2{320, 568}, ImVec2{390, 844}}) {
    INFO(size.x << " by " << size.y);
    Learner learner(kCrash, nullptr, size);
    const Rect begin = learner.widget("lesson.begin");
    CHECK(begin.max.y <= size.y);
    CHECK(begin.height() >= 40);
    learner.click("lesson.begin");
    learner.says("Step 1 of 5");
  }
}

TEST_CASE("a slider runs the scenario anew with its value, and the end of the lesson keeps that run") {
  for (const ImVec2 size : {ImVec2{1280, 800}, ImVec2{390, 844}}) {
    INFO(size.x << " by " << size.y);
    Learner learner("dynamo/quorums", nullptr, size);
    const auto slid = [&](std::string_view reads, std::string_view without) {
      learner.watch();
      learner.says(fmt::format("Of all reads, {} % see", reads));
      learner.says(fmt::format("latest write. {} operations", without));
      CHECK(learner.time() == 19'900'000'000);
    };
    learner.app->learn("go.4", {});
    slid("100", "0");
    const std::string own = learner.state("hash");
    if (size.x > size.y) CHECK(learner.widget("lesson.slider2").max.y <= learner.widget("lesson.page").max.y);
    // By mouse or finger: a button, and the slider itself.
    learner.reach("lesson.slider2.less");
    slid("99.6", "0");
    CHECK(has(learner.page.lesson, R"("id":"slide.2","on":false,"at_least":1,"at_most":2,"value":1})"));
    CHECK(has(learner.page.status, "W, copies of a write: 1"));
    const Rect copies = learner.widget("lesson.slider0");
    learner.drag({copies.max.x - 8, middle(copies).y}, {copies.min.x + 8, middle(copies).y});
    slid("100", "48");
    // A link has the scenario as it is now.
    const std::string changed = learner.state("hash");
    CHECK(changed != own);
    learner.app->show("share");
    learner.rest();
    learner.click("share.scope.moment");
    learner.click("share.copy");
    {
      const auto opened = decode_link(learner.page.copied);
      REQUIRE(std::holds_alternative<OpenedLink>(opened));
      const auto& [link, scenario] = std::get<OpenedLink>(opened);
      Timeline again(scenario.spec, {scenario.limits(scenario.until)});
      again.seek(link.reached);
      CHECK(fmt::format("{:016x}", again.hash()) == changed);
    }
    learner.press(ImGuiKey_Escape);
    // Without the picture.
    learner.app->learn("slide.0", "3");
    slid("99.6", "0");
    learner.app->learn("slide.2", "99");
    slid("100", "0");
    CHECK(learner.state("hash") == own);
    learner.app->learn("slide.1", "1");
    slid("98.8", "0");
    const std::string last = learner.state("hash");
    learner.click("lesson.next");
    learner.says("End of the lesson");
    learner.watch();
    CHECK(learner.state("hash") == last);
    CHECK(learner.time() == 19'900'000'000);
  }
}

TEST_CASE("the end of a lesson says which run its figures are from, and any other step resets the sliders") {
  Learner learner;
  REQUIRE(learner.app->files().open_anything(
      R"({"version": 1, "until": "2s", "nodes": [{"name": "n1..n3", "role": "dynamo.server"}],
    "measures": [{"name": "crashes", "count": {"record": "crashed"}}],
    "lesson": {"verdict": "There were {crashes} crashes.", "steps": [{"text": "Look."}, {"text": "Slide.", "at": "1s", "sliders": [
      {"name": "Servers", "path": "/nodes/0/name", "at_least": 3, "at_most": 5}]}]}})",
      "small.json"));
  const auto nodes_after = [&](const char* action, const char* text = "") {
    learner.app->learn(action, text);
    learner.watch();
    return learner.nodes().size();
  };
  for (const char* away : {"go.0", "again"}) {
    CHECK(nodes_after("go.1") == 3);
    CHECK(nodes_after("slide.0", "5") == 5);
    CHECK(nodes_after("go.2") == 5);
    learner.says("These figures are from the run before any slider was moved.");
    CHECK(nodes_after("go.1") == 5);
    CHECK(nodes_after(away) == 3);
  }
}

TEST_CASE("a value that cannot be is refused in a line, and the slider stays where it was") {
  Learner learner;
  REQUIRE(learner.app->files().open_anything(R"({"version": 1, "until": "2s", "nodes": [
      {"name": "n1..n5", "role": "dynamo.server", "config": {"copies": 3, "read_quorum": 3}}],
    "lesson": {"steps": [{"text": "Slide.", "at": "1s", "sliders": [
      {"name": "N", "path": "copies", "at_least": 2, "at_most": 5}]}]}})",
                                             "small.json"));
  learner.app->learn("go.0", {});
  learner.watch();
  learner.click("lesson.slider0.more");
  learner.says(R"("value":4})");
  learner.watch();
  CHECK(learner.time() == 1'000'000'000);
  learner.app->learn("slide.0", "2");
  learner.rest();
  CHECK(has(learner.state("notice"), "found 3, expected at most 2, the number of copies"));
  CHECK(has(learner.shown->lesson, R"("value":4})"));
}

TEST_CASE("every built-in lesson can be walked through from its offer to its verdict") {
  int lessons = 0;
  for (const EmbeddedScenario& scenario : sample_of(embedded_scenarios(), 30)) {
    const auto loaded = load_scenario(scenario.text, scenario.name);
    REQUIRE(std::holds_alternative<Scenario>(loaded));
    const auto& lesson = std::get<Scenario>(loaded).lesson;
    if (!lesson) continue;
    ++lessons;
    INFO("the lesson of " << scenario.name);
    Learner learner(std::string(scenario.name).c_str());
    CHECK(learner.has_widget("lesson.begin") == listing_of(scenario.name).quiz);
    learner.app->learn("go.0", {});
    learner.rest();
    const std::string_view first = first_part_of(scenario.name);
    const std::size_t before = first.empty() ? 0 : std::get<Scenario>(load_builtin(first)).lesson->steps.size();
    for (std::size_t i = 0; i < lesson->steps.size(); ++i) {
      const LessonStep& step = lesson->steps[i];
      learner.says(fmt::format("Step {} of ", before + i + 1));
      learner.watch();
      const bool waits_for_answer = step.question && step.question->show && step.to >= step.question->show;
      if (step.at) CHECK(learner.time() == (waits_for_answer ? *step.at : step.to.value_or(*step.at)).count());
      if (step.question) CHECK(has(learner.page.lesson, step.question->choices.empty() ? "Your answer" : "choose.0"));
      if (step.goal) CHECK(learner.has_widget("lesson.goal"));
      learner.click("lesson.next");
    }
    learner.says(second_part_of(scenario.name).empty() ? "Right predictions: 0 of " : "Continue with the remedy");
    CHECK(learner.has_widget("lesson.again"));
    CHECK(learner.state("notice").empty());
  }
  CHECK(lessons > 3);
}

}  // namespace netsplit::lesson_test
