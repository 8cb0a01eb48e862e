#include <catch2/catch_test_macros.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/search/grading/grader.h"
#include "tests/edited.h"
#include "tests/web/app/desk.h"
#include "tests/web/app/released_lessons.h"

namespace netsplit {
namespace {

struct SagaReader : Desk {
  void settle() {
    rest(4);
    while (state("playing") == "true" || state("seeking") == "true") rest(2);
    rest(4);
  }
  void learn(const std::string& action) {
    app->learn(action, {});
    settle();
  }
  bool says(std::string_view words) const { return page.lesson.find(words) != std::string::npos; }
};

TEST_CASE("after an answer the main button plays the moment, and only then comes the explanation") {
  SagaReader reader;
  REQUIRE(reader.app->open_text(released_text("course/saga"), "saga.json"));
  reader.learn("go.1");
  CHECK(reader.has_widget("stage.message.send the ticket"));
  CHECK(reader.has_widget("diagram.text.Anna's card statement"));
  reader.click("lesson.choice0");
  reader.settle();
  CHECK_FALSE(reader.has_widget("lesson.next"));
  CHECK_FALSE(reader.says("correct in this run"));
  CHECK_FALSE(reader.says("roll back"));
  CHECK_FALSE(reader.has_widget("stage.callout.anna"));
  reader.click("lesson.watch");
  reader.settle();
  CHECK(reader.says("roll back"));
  CHECK(reader.has_widget("stage.callout.anna"));
  CHECK(reader.has_widget("lesson.next"));
}

TEST_CASE("pointing at a name in a lesson's text marks its node") {
  SagaReader reader;
  reader.app->open({.scenario = "course/saga", .step = 1});
  reader.settle();
  const Rect name = reader.widget("lesson.name.bank");
  reader.move({name.min.x + 4, name.min.y + 4});
  reader.rest();
  CHECK(reader.widgets("stage.pointed.").size() == 1);
  CHECK(reader.has_widget("stage.pointed.bank"));
}

TEST_CASE("before the answer, the timeline shows no outage that lies ahead") {
  SagaReader reader;
  const std::string text = released_text("course/saga");
  REQUIRE(reader.app->open_text(
      edited_text(text, {Edit::remove("/lesson/picture"), Edit::set("/lesson/steps/0/to", "400ms")}), "plain.json"));
  reader.app->seek_to(ms(9000));
  reader.settle();
  REQUIRE(reader.has_widget("scrubber.alarm.1"));
  reader.learn("go.0");
  CHECK_FALSE(reader.has_widget("scrubber.alarm.1"));
}

TEST_CASE("a teacher's lesson with a remedy in its settings is graded from the teacher's copy") {
  const std::string text = std::get<Scenario>(load_builtin("course/saga")).text;
  const std::string name = homework::own_lesson_name(text);
  const homework::Assignment assignment{"Week 4", {name}, {{name, text}}};
  SagaReader student;
  REQUIRE(student.app->open_link(homework::link_to(assignment)));
  student.rest();
  student.click("homework.go_on");
  for (const char* action : {"go.1", "choose.1", "go.2", "act.0"}) student.learn(action);
  CHECK(student.says("outlasts even five tries"));
  for (const char* action : {"act.2", "act.1"}) student.learn(action);
  REQUIRE(student.has_widget("lesson.reached"));

  const auto result = homework::read_result(student.page.notes[student.page.notes["homework"]]);
  const auto marks = [&](const std::optional<homework::Assignment>& of) {
    homework::Grader grader({{"ada.json", result}}, of);
    while (!grader.advance(10'000)) {}
    return grader.grades().students.at(0).marks;
  };
  using Mark = homework::Mark;
  CHECK(marks(assignment) == std::vector{Mark::right, Mark::right});
  CHECK(marks(std::nullopt) == std::vector{Mark::unchecked});
  // The student's run has a remedy that this copy does not offer.
  homework::Assignment stricter = assignment;
  stricter.own[name] = edited_text(text, {Edit::remove("/lesson/steps/2/goal/actions/1")});
  CHECK(marks(stricter) == std::vector{Mark::right, Mark::unchecked});
}

}  // namespace

}  // namespace netsplit
