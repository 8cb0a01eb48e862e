// Every built-in lesson as a reader meets it: the question or goal can be found, and a goal's buttons reach it.
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <vector>

#include "core/scenario/teaching/listing.h"
#include "scenarios_embedded.h"
#include "tests/thorough.h"
#include "tests/web/app/hands.h"

namespace netsplit::course_test {
namespace {

bool has(const std::string& text, std::string_view words) { return text.find(words) != std::string::npos; }

/// The tour and a sample of the other lessons; all of them in the long pass.
std::vector<Scenario> lessons() {
  std::vector<Scenario> found;
  std::size_t seen = 0;
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    if (!embedded.name.starts_with("tour/") && ++seen % thorough(1, 20) != 0) continue;
    Scenario scenario = std::get<Scenario>(load_builtin(embedded.name));
    if (scenario.lesson) found.push_back(std::move(scenario));
  }
  return found;
}

bool contains(const Rect& outer, const Rect& inner) {
  return inner.min.x >= outer.min.x && inner.min.y >= outer.min.y && inner.max.x <= outer.max.x + 0.5f &&
         inner.max.y <= outer.max.y + 0.5f;
}

/// The ids of all that the step asks of the reader.
std::vector<std::string> task_of(const LessonStep& step) {
  std::vector<std::string> ids;
  if (step.question) {
    ids.emplace_back("lesson.question");
    if (step.question->choices.empty()) ids.insert(ids.end(), {"lesson.number", "lesson.answer"});
    for (std::size_t i = 0; i < step.question->choices.size(); ++i) ids.push_back(fmt::format("lesson.choice{}", i));
  }
  if (step.goal) {
    ids.emplace_back("lesson.goal");
    for (std::size_t i = 0; i < step.goal->actions.size(); ++i) ids.push_back(fmt::format("lesson.action{}", i));
  }
  return ids;
}

struct Screen {
  const char* name;
  ImVec2 size;  ///< in the interface's units, which larger text makes fewer
  bool presenting = false;
  bool embed = false;
};

/// Its logs or its pods stand under its nodes.
bool has_contents(const Scenario& scenario, const LessonStep& step) {
  if (step.picture && step.picture->shape != LessonPicture::Shape::automatic) return false;
  return std::any_of(scenario.spec.hosts.begin(), scenario.spec.hosts.end(), [](const HostSpec& host) {
    return host.role_name == "kafka.broker" || host.role_name.starts_with("kubernetes.");
  });
}

void check_step(Desk& desk, const Scenario& scenario, const LessonStep& step, const Screen& screen) {
  const std::map<std::string, Rect> all = desk.widgets();
  const Rect window{{0, 0}, screen.size};
  CHECK(contains(window, all.at("lesson.next")));
  CHECK(all.at("lesson.story").height() >= 200);
  CHECK(contains(window, all.at("lesson.story")));
  const Rect picture = all.at(all.contains("pane.stage") ? "pane.stage" : "pane.large");
  CHECK(picture.height() >= 200);
  if (step.view.starts_with("stage")) CHECK((!all.contains("pane.lower") && !all.contains("pane.inspector")));
  const bool has_diagrams =
      step.view == "stage/logs" || (step.picture && step.picture->diagrams) || has_contents(scenario, step);
  if (all.contains("pane.stage")) CHECK(all.contains("diagram") == has_diagrams);
  for (const std::string& id : task_of(step)) {
    INFO(id);
    REQUIRE(all.contains(id));
    CHECK(within(all.at("lesson.story"), middle(desk.scroll_to(id))));
  }
}

void wait(Desk& desk) {
  desk.rest();
  for (int i = 0; i < 20'000 && (desk.state("playing") == "true" || desk.state("seeking") == "true"); ++i) desk.rest(2);
  desk.rest(2);
}

/// The clock of a live goal starts once the run has arrived at the step's moment.
void wait_for_clock(Desk& desk) {
  for (int i = 0; i < 20'000 && desk.state("seeking") == "true"; ++i) desk.frame();
  desk.rest(2);
  CHECK(desk.state("playing") == "true");
}

/// Presses the buttons that are needed, in their order. Returns for how many real seconds the reader has watched.
double take_actions(Desk& desk, const LessonStep& step) {
  const LessonGoal& goal = *step.goal;
  double watched = 0;
  for (std::size_t i = 0; i < goal.actions.size() && !desk.has_widget("lesson.reached"); ++i) {
    if (goal.actions[i].distractor) continue;
    const std::int64_t from =
        goal.actions[i].at ? goal.actions[i].at->count() : std::max(desk.time(), step.to.value_or(Time{}).count());
    desk.click(fmt::format("lesson.action{}", i));
    wait(desk);
    std::int64_t unpaced = desk.time() - from;
    for (const LessonPace& pace : step.pace) {
      const auto span = std::max<std::int64_t>(
          0, std::min<std::int64_t>(desk.time(), pace.to.count()) - std::max<std::int64_t>(from, pace.from.count()));
      watched += static_cast<double>(span) / 1e9 / pace.speed;
      unpaced -= span;
    }
    watched += static_cast<double>(unpaced) / 1e9 / std::stod(desk.state("speed"));
  }
  return watched;
}

struct Reader : Desk {
  explicit Reader(const char* scenario, ImVec2 size = {1280, 800}) : Desk({}, nullptr, size) {
    REQUIRE(app->open_named(scenario));
    rest();
    go(0);
  }
  void go(int step) {
    app->learn(fmt::format("go.{}", step), {});
    wait(*this);
  }
};

constexpr const char* kTwoButtons = R"({"version": 1, "until": "20s", "view": {"speed": 1},
  "nodes": [{"name": "s1..s3", "role": "raft.server"}],
  "lesson": {"steps": [{"text": "Two of three.", "at": "1s", "goal": {"say": "Take two servers down.",
    "when": [{"standing": {"is": "down"}, "at_least": 2}], "actions": [
      {"label": "Pause s3", "distractor": true, "commands": [{"do": "pause", "node": "s3"}]},
      {"label": "Crash s1", "commands": [{"do": "crash", "node": "s1"}]},
      {"label": "Crash s2", "at": "3s", "commands": [{"do": "crash", "node": "s2"}]}]}}]}})";

}  // namespace

TEST_CASE("at every step of every lesson, one scrolling text leads to the question's choices or the goal's buttons") {
  const std::vector<Scenario> all = lessons();
  for (const Screen& screen : {Screen{"laptop", {1280, 800}}, Screen{"projector", {900, 560}, true},
                               Screen{"phone", kPhone}, Screen{"embed", {900, 620}, false, true}}) {
    Desk desk({.embed = screen.embed, .view = screen.embed ? "lesson" : ""}, nullptr, screen.size);
    desk.app->open_first();
    if (screen.presenting) desk.app->ask("present");
    desk.rest();
    for (const Scenario& scenario : all) {
      REQUIRE(desk.app->open_named(scenario.name));
      for (std::size_t i = 0; i < scenario.lesson->steps.size(); ++i) {
        INFO(screen.name << ": " << scenario.name << ", step " << i + 1);
        desk.app->learn(fmt::format("go.{}", i), {});
        desk.frame();
        desk.app->seek_to(Time{});  // The layout does not depend on the moment, and simulating would take minutes.
        desk.rest(screen.size.x < kPhoneWidth ? 4 : 3);
        check_step(desk, scenario, scenario.lesson->steps[i], screen);
      }
    }
  }
}

TEST_CASE("every goal is reached by pressing its buttons, in little real time and long before the run ends") {
  int goals = 0;
  for (const Scenario& scenario : lessons()) {
    Desk desk;
    REQUIRE(desk.app->open_named(scenario.name));
    const std::vector<LessonStep>& steps = scenario.lesson->steps;
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const bool next_continues = i + 1 < steps.size() && !steps[i + 1].at;
      const bool live = steps[i].goal && steps[i].goal->live;
      desk.app->set_reduced_motion(!live);
      desk.app->learn(fmt::format("go.{}", i), {});
      desk.frame();
      if (!steps[i].goal && !next_continues) continue;
      live ? wait_for_clock(desk) : wait(desk);
      if (!steps[i].goal) continue;
      INFO(scenario.name << ", step " << i + 1 << ": " << steps[i].goal->say);
      const std::int64_t begun = desk.time();
      CHECK(desk.has_widget("lesson.goal"));
      CHECK(take_actions(desk, steps[i]) <= 16);
      CHECK(desk.has_widget("lesson.reached"));
      CHECK((scenario.until.count() - desk.time()) * 20 >= scenario.until.count() - begun);
      ++goals;
    }
  }
  CHECK(goals >= thorough(200, 12));
}

TEST_CASE("the run goes on after an action and waits for the next one, and a wrong action can be taken back") {
  Desk desk;
  REQUIRE(desk.app->files().open_anything(kTwoButtons, "two.json"));
  desk.rest();
  desk.click("lesson.begin");
  wait(desk);
  desk.click("lesson.action0");
  CHECK(desk.state("playing") == "true");
  wait(desk);
  CHECK(desk.time() == 6'000'000'000);
  CHECK(has(desk.page.lesson, "No, this does not reach the goal: Pause s3"));
  desk.click("lesson.action1");  // This takes the wrong one back.
  wait(desk);
  CHECK(desk.state("commands") == "1");
  CHECK(desk.standing("s1") == "down");
  desk.click("lesson.retry");
  wait(desk);
  CHECK(desk.state("commands") == "0");
  CHECK(desk.time() == 1'000'000'000);
  desk.app->learn("act.1", {});  // as a screen reader does
  wait(desk);
  CHECK(desk.time() == 3'000'000'000);
  CHECK_FALSE(desk.has_widget("lesson.reached"));
  desk.click("lesson.action2");
  wait(desk);
  CHECK(desk.has_widget("lesson.reached"));
  CHECK(desk.time() > 3'000'000'000);
}

TEST_CASE("the explanation of a win belongs to what the reader did") {
  const auto said_after = [](std::initializer_list<const char*> actions) {
    Reader desk("course/saga");
    desk.app->learn("go.2", {});
    wait(desk);
    for (const char* action : actions) {
      desk.app->ask(action);
      desk.rest();
    }
    desk.app->seek_to(std::chrono::seconds{9});
    wait(desk);
    CHECK_FALSE(has(desk.page.lesson, "This is a saga"));
    return desk.page.lesson;
  };
  CHECK(has(said_after({"restart.mail"}), "was back in time for a retry"));
  CHECK(has(said_after({"restart.mail", "crash.bank"}), "was back in time for a retry"));  // It wins without the crash.
  CHECK_FALSE(has(said_after({"crash.bank"}), "You did it"));
}

TEST_CASE("after a win the other actions can be tried, and the win tells a first try from a second") {
  Reader desk("course/saga");
  desk.go(2);
  const auto press = [&](const char* id) {
    desk.click(id);
    wait(desk);
    return desk.page.lesson;
  };
  press("lesson.action0");
  CHECK(has(press("lesson.action1"), "You did it on try 2"));
  CHECK(has(desk.page.lesson, "Done: Reverse the steps"));
  CHECK(has(press("lesson.action2"), "No, this does not reach the goal"));
  CHECK_FALSE(has(desk.page.lesson, "You did it"));
  desk.go(3);
  CHECK(has(desk.page.lesson, "Goals reached: 1 of 1"));
}

TEST_CASE("a step says that the reader has changed its run, and takes that back") {
  Reader desk("course/saga");
  desk.app->learn("go.1", {});
  wait(desk);
  CHECK_FALSE(desk.has_widget("lesson.undo"));
  desk.app->ask("crash.bank");
  desk.rest();
  CHECK(has(desk.page.lesson, "the text is about the original"));
  desk.click("lesson.undo");
  wait(desk);
  CHECK(desk.state("commands") == "0");
  CHECK_FALSE(desk.has_widget("lesson.undo"));
}

TEST_CASE("a superseded example offers the course's lesson instead of its quiz") {
  Desk desk;
  desk.app->open({.scenario = "payment/saga"});
  desk.rest();
  CHECK_FALSE(desk.has_widget("lesson.begin"));
  CHECK_FALSE(desk.has_widget("lesson.next"));
  desk.click("lesson.better");
  desk.rest();
  CHECK(desk.state("scenario") == "course/saga");
  desk.app->open({.scenario = "payment/saga", .step = 1});
  desk.rest();
  CHECK(desk.has_widget("lesson.next"));
}

TEST_CASE("a lesson hides the other panes, a click on a node opens the inspector, and leaving brings the panes back") {
  Reader reader("raft/leader_crash");
  CHECK(reader.widget("pane.lesson").max.y == 800);
  CHECK(reader.widget("pane.stage").width() == 880);
  CHECK_FALSE(reader.has_widget("pane.lower"));
  reader.click(reader.node("s4"));
  CHECK(reader.has_widget("pane.inspector"));
  reader.go(2);
  CHECK_FALSE(reader.has_widget("pane.inspector"));
  CHECK(reader.has_widget("tabs.Events"));
  reader.click("lesson.leave");
  CHECK_FALSE(reader.has_widget("pane.lesson"));
  CHECK_FALSE(reader.has_widget("pane.lower"));
  reader.open_pane("inspector");
  reader.open_pane("lower");
  reader.click("lesson.begin");
  CHECK_FALSE(reader.has_widget("pane.inspector"));
  reader.click("lesson.leave");
  CHECK(reader.has_widget("pane.inspector"));
  CHECK(reader.widget("pane.lower").width() == 1280);
}

TEST_CASE("the lesson's pane gives way to the stage while the editor makes the window narrow") {
  Desk desk;
  desk.app->open_first();
  desk.open_pane("lesson");
  desk.open_pane("inspector");
  ImGui::GetIO().DisplaySize.x = 794;
  desk.rest();
  CHECK(desk.widget("pane.stage").width() >= 480);
  ImGui::GetIO().DisplaySize.x = 1280;
  desk.rest();
  CHECK(desk.has_widget("pane.lesson"));
}

TEST_CASE("in a live goal the clock runs, a wrong action costs time, and the end shows the reader's downtime") {
  constexpr const char* kOutage = R"({"version": 1, "until": "60s", "view": {"speed": 1},
    "nodes": [{"name": "api", "role": "service"},
              {"name": "users", "role": "service.client", "config": {"servers": "api", "gaps": "50ms", "timeout": "100ms", "attempts": 1}}],
    "faults": [{"at": "1s", "do": "crash", "node": "api"}], "measures": [{"name": "downtime", "downtime": {}}],
    "lesson": {"verdict": "Over.", "steps": [{"text": "It is down.", "at": "3300ms", "goal": {"say": "Serve users.", "live": true,
      "when": [{"operations": {"from": "2s"}, "at_least": 20}], "actions": [
        {"label": "Heal", "distractor": true, "commands": [{"do": "heal"}]},
        {"label": "Restart", "commands": [{"do": "restart", "node": "api"}]}]}}]}})";
  Desk desk;
  desk.app->set_reduced_motion(false);
  REQUIRE(desk.app->open_text(kOutage, "outage.json"));
  const auto end_after = [&](const std::vector<std::string>& actions) {
    desk.app->learn("go.0", {});
    desk.frame();
    wait_for_clock(desk);
    for (const std::string& action : actions) {
      desk.app->learn(action, {});
      wait(desk);
    }
    desk.app->learn("go.1", {});
    desk.rest();
    return desk.page.lesson;
  };
  CHECK_FALSE(has(end_after({}), "Your downtime"));
  CHECK(has(end_after({"act.1"}), "Your downtime in this run: 3 s."));
  CHECK(has(end_after({"act.0", "act.1"}), "Your downtime in this run: 8 s."));
  REQUIRE(desk.app->open_named("raft/leader_crash"));
  REQUIRE(desk.app->open_text(kOutage, "outage.json"));
  CHECK(has(end_after({}), "Your downtime in this run: 8 s."));
}

TEST_CASE("a lesson that is opened in a narrow window can be begun") {
  Desk desk({}, nullptr, {1024, 768});
  REQUIRE(desk.app->open_named("course/write_skew"));
  desk.rest();
  CHECK(desk.has_widget("lesson.begin"));
  CHECK(desk.widget("pane.stage").width() > 700);
}

TEST_CASE("on a phone, a button of the lesson switches between the stage and the step's view") {
  Reader reader("raft/leader_crash", kPhone);
  CHECK(reader.widget("pane.stage").height() >= 280);
  reader.go(2);
  CHECK(reader.has_widget("pane.stage"));
  tap(reader, "lesson.picture");
  CHECK(reader.has_widget("pane.large"));
  CHECK(reader.has_widget("lesson.question"));
  tap(reader, "lesson.picture");
  CHECK(reader.has_widget("pane.stage"));
  tap(reader, "lesson.leave");
  CHECK(reader.has_widget("lesson.begin"));
}

TEST_CASE("a lesson continues in its second part, and Back returns to the first") {
  Reader reader("cdn/stampede");
  const auto steps_of = [](const char* name) { return std::get<Scenario>(load_builtin(name)).lesson->steps.size(); };
  const std::size_t first = steps_of("cdn/stampede");
  const std::size_t both = first + steps_of("cdn/stampede_cured");
  CHECK(has(reader.page.lesson, fmt::format("Step 1 of {}.", both)));
  reader.go(static_cast<int>(first));
  CHECK_FALSE(has(reader.page.lesson, "End of the lesson"));
  reader.click("lesson.on");
  wait(reader);
  CHECK(reader.state("scenario") == "cdn/stampede_cured");
  CHECK(has(reader.page.lesson, fmt::format("Step {} of {}.", first + 1, both)));
  reader.click("lesson.back");
  wait(reader);
  CHECK(reader.state("scenario") == "cdn/stampede");
  CHECK(has(reader.page.lesson, "Continue with the remedy"));
}

TEST_CASE("a lesson in two parts has one score, also in an embed, and starts again as a whole") {
  for (const bool embed : {false, true}) {
    INFO((embed ? "in an embed" : "in the page"));
    Desk desk({.embed = embed, .reduced_motion = true, .view = embed ? "lesson" : ""});
    REQUIRE(desk.app->open_named("agreement/duelling_proposers"));
    const auto learn = [&](const std::string& action) {
      desk.app->learn(action, {});
      wait(desk);
    };
    learn("go.99");
    CHECK_FALSE(has(desk.page.lesson, "Right predictions"));
    learn("next");
    learn("go.99");
    const std::string untouched = desk.page.lesson;
    learn("back");
    learn("go.0");
    learn("choose.2");
    learn("next");
    learn("go.99");
    for (int i = 0; i < 1000 && desk.page.lesson == untouched; ++i) desk.rest();
    CHECK(has(desk.page.lesson, "Right predictions: 1 of 2."));
    learn("again");
    CHECK(has(desk.page.lesson, "Step 1 of"));
    learn("next");
    learn("go.99");
    CHECK(desk.page.lesson == untouched);
  }
}

TEST_CASE("one key presents a lesson in large type, the page keys change the step, and Escape ends it") {
  Desk desk;
  REQUIRE(desk.app->open_named("raft/leader_crash"));
  desk.rest();
  desk.press(ImGuiKey_P);
  CHECK(desk.app->text_scale() >= 1.4f);
  CHECK_FALSE(desk.has_widget("pane.top"));
  CHECK(desk.widget("pane.stage").min.y == 0);
  desk.press(ImGuiKey_PageDown);
  CHECK(has(desk.page.lesson, "Step 2 of 5"));
  desk.press(ImGuiKey_PageUp);
  CHECK(has(desk.page.lesson, "Step 1 of 5"));
  desk.press(ImGuiKey_Escape);
  CHECK(desk.app->text_scale() == 1);
  CHECK(desk.has_widget("pane.top"));
  CHECK(desk.page.notes[kTextSizePlace].empty());
}

}  // namespace netsplit::course_test
