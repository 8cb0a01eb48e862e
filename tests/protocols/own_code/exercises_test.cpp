#include <catch2/catch_test_macros.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/code_permission.h"
#include "core/protocols/own_code/json.h"
#include "core/search/grading/grader.h"
#include "tests/protocols/own_code/programs.h"
#include "tests/thorough.h"

namespace netsplit::own_code::test {

TEST_CASE_METHOD(CodeAllowed, "each exercise fails its starter, passes a solution, and catches plausible mistakes",
                 "[own_code]") {
  REQUIRE(built_in_exercises().size() == 10);
  for (const BuiltInExercise& exercise : built_in_exercises()) {
    INFO(exercise.name);
    const Scenario starter = std::get<Scenario>(load_builtin(exercise.name));
    CHECK(starter.expected.breaks(verdict_of(starter)));
    const std::int64_t seeds = starter.program->exercise->seeds;
    const Scenario right = solved(exercise.name);
    for (std::int64_t seed = 1; seed <= thorough<std::int64_t>(seeds, 2); ++seed)
      CHECK(verdict_of(right, seed) == "holds");

    const auto mistakes = std::get<JsonTree>(JsonTree::parse(solution_file(exercise.name, ".wrong.json")));
    CHECK(mistakes.root().size() >= 2);
    for (const Json mistake : children_of(mistakes.root())) {
      INFO(json_field(mistake, "mistake")->text());
      std::string source = solution_file(exercise.name);
      for (const Json edit : children_of(json_field(mistake, "edits"))) {
        const std::vector<Json> texts = children_of(edit);
        source.replace(source.find(texts[0].text()), texts[0].text().size(), texts[1].text());
      }
      CHECK(first_failure(with_source(starter.text, source)).claim == json_field(mistake, "claim")->text());
    }
  }
}

TEST_CASE_METHOD(CodeAllowed, "handed-in code is graded with the teacher's seeds, and only if code is allowed",
                 "[own_code]") {
  using homework::Mark;
  const BuiltInExercise& echo = built_in_exercises().front();
  const auto grade = [&](const std::string& code) {
    const homework::Result result{"Week 1", "A", {{.scenario = echo.name, .code = code, .passes = true}}};
    homework::Grader grader({{"a.json", homework::read_result(homework::result_text(result))}}, std::nullopt, {},
                            {.first = 700, .count = 3});
    while (!grader.advance(1000)) {}
    return grader.grades().students.at(0);
  };
  allow_code(false);
  CHECK(grade(solution_file(echo.name)).marks == std::vector{Mark::unchecked});
  allow_code();
  CHECK(grade(solution_file(echo.name)).marks == std::vector{Mark::right});
  CHECK(grade("").marks == std::vector{Mark::missing});
  CHECK(grade("for (;;);").marks == std::vector{Mark::unchecked});
  CHECK(grade(echo.starter).marks == std::vector{Mark::wrong});
  CHECK(grade(echo.starter).notes.at(0).find("seed 700") != std::string::npos);
}

}  // namespace netsplit::own_code::test
