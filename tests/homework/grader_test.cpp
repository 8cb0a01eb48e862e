#include "core/search/grading/grader.h"
#include "tests/edited.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <string>

namespace netsplit::grader_test {
namespace {

using namespace homework;
using namespace std::chrono_literals;
using Marks = std::vector<Mark>;

/// Its first step asks a question, and its third has a goal: crash a1 before 100 ms.
const std::string kName = "agreement/adopted_value";
constexpr int kRightChoice = 1;

Scenario lesson(const LoadOptions& options = {}) { return std::get<Scenario>(load_builtin(kName, options)); }

/// `crashed`: the node that crashes at 70 ms, if any.
ReachedGoal goal_by(const std::string& crashed, Time until = 400ms, const LoadOptions& options = {}) {
  const Scenario scenario = lesson(options);
  Timeline timeline(scenario.spec, {scenario.limits(scenario.until)});
  timeline.seek(70ms);
  for (std::size_t i = 0; i < timeline.world().nodes(); ++i)
    if (timeline.world().host(node_id(i)).name == crashed) timeline.act(command::Crash{node_id(i)});
  timeline.seek(until);
  Link link = link_to_moment(timeline);
  link.scenario_name = kName;
  link.seed = options.seed;
  return {2, encode_link(link, scenario), timeline.world().steps(), text_hash_of(scenario)};
}

Result result_of(const std::string& student, int choice, const ReachedGoal& goal) {
  return {"Week 3",
          student,
          {{kName, tasks_fingerprint(lesson().text), {{0, choice, "", choice == kRightChoice}}, {goal}}}};
}
Result honest(const std::string& student = "Ada") { return result_of(student, kRightChoice, goal_by("a1")); }

Grades graded(const std::vector<Result>& results, const std::optional<Assignment>& assignment = {},
              std::uint64_t slice = 7) {
  std::vector<HandedIn> files;
  for (const Result& result : results)
    files.push_back({"file" + std::to_string(files.size()), read_result(result_text(result))});
  Grader grader(files, assignment);
  for (std::size_t percent = 0; !grader.advance(slice); percent = grader.percent())
    REQUIRE(grader.percent() >= percent);
  return grader.grades();
}
Marks marks_of(const Result& result) { return graded({result}).students.at(0).marks; }
Mark mark_of(const ReachedGoal& goal) { return marks_of(result_of("Ada", kRightChoice, goal)).at(1); }
bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("right answers and reached goals are points, in slices of any size", "[homework]") {
  for (const std::uint64_t slice : {1u, 7u, 1'000'000u}) {
    const Grades grades =
        graded({result_of("bob", 0, goal_by("a1", 300ms)), honest(), {"Week 3", "Cy", {{kName}}}}, {}, slice);
    REQUIRE(grades.students.size() == 3);
    CHECK(grades.students[0].marks == Marks{Mark::right, Mark::right});
    CHECK(grades.students[1].marks == Marks{Mark::wrong, Mark::right});
    CHECK(grades.students[2].marks == Marks{Mark::missing, Mark::missing});
    CHECK((grades.students[0].notes.empty() && grades.students[1].notes.empty()));
    REQUIRE(grades.hardest_questions().size() == 1);
    CHECK(grades.hardest_questions()[0].starts_with("1 of 2 wrong."));
  }
}

TEST_CASE("a goal that the commands do not reach is a false claim", "[homework]") {
  CHECK(mark_of(goal_by("a3")) == Mark::false_claim);
  CHECK(mark_of(goal_by("nobody")) == Mark::false_claim);
  CHECK(mark_of(goal_by("a1", 80ms)) == Mark::false_claim);
  const Grades grades = graded({result_of("Eve", kRightChoice, goal_by("a3"))});
  CHECK(grades.total(grades.students[0]).text() == "1!");
  CHECK(grades.students[0].notes.at(0).starts_with("False claim"));
}

TEST_CASE("a replay stops between two events where the student stood", "[homework]") {
  const Scenario scenario = lesson();
  Timeline timeline(scenario.spec, {scenario.limits(scenario.until)});
  while (timeline.step_forward()) {
    GoalReplay replay({link_to_moment(timeline), scenario}, scenario, 2, timeline.world().steps());
    while (!replay.advance(3)) {}
    REQUIRE(replay.is_same_run());
  }
}

TEST_CASE("a goal from another run or version is right only if it is reached here", "[homework]") {
  CHECK(mark_of(goal_by("a1", 400ms, {.seed = 99})) == Mark::unchecked);
  const auto of_other_rules = [](ReachedGoal goal) {
    auto opened = std::get<OpenedLink>(decode_link(goal.link));
    opened.link.rules = kRulesVersion + 1;
    opened.link.records_hash = 1;
    goal.link = encode_link(opened.link, opened.scenario);
    return goal;
  };
  CHECK(mark_of(of_other_rules(goal_by("a1"))) == Mark::right);
  CHECK(mark_of(of_other_rules(goal_by("a3"))) == Mark::unchecked);
  ReachedGoal reworded = goal_by("a3");
  reworded.text_hash = "0";
  CHECK(mark_of(reworded) == Mark::false_claim);  // The records show that it is the same run.
}

TEST_CASE("what cannot be read, replayed or compared is neither right nor wrong", "[homework]") {
  ReachedGoal goal = goal_by("a1");
  goal.events = kMostEventsOfGoal + 1;
  CHECK(mark_of(goal) == Mark::unchecked);
  CHECK(mark_of({2, "#v1.damaged", 10, ""}) == Mark::unchecked);

  Result result = honest();
  result.work[0].answers[0].choice = 0;  // still with "right"
  CHECK(marks_of(result) == Marks{Mark::unchecked, Mark::right});
  result.work[0].tasks = "0";
  CHECK(marks_of(result) == Marks{Mark::unchecked, Mark::unchecked});
  result = honest();
  result.work.push_back({"no/such_lesson"});
  const Grades grades = graded({result});
  CHECK(grades.total(grades.students[0]).text() == "2+1?");
}

TEST_CASE("repeated entries, and entries for steps without a task, earn nothing", "[homework]") {
  Result result = result_of("Eve", 0, goal_by("a1"));
  Work& work = result.work[0];
  work.answers.insert(work.answers.end(), {{0, kRightChoice, "", true}, {2, 0, "", true}, {99, 0, "", true}});
  work.goals[0].step = 0;
  CHECK(marks_of(result) == Marks{Mark::wrong, Mark::missing});
}

TEST_CASE("results of another homework are refused, and the others are graded", "[homework]") {
  Result other = honest("Eve");
  other.work.push_back({"raft/leader_crash"});
  const Grades grades = graded({other, honest("Ada"), honest("Bob")}, Assignment{"Week 3", {kName}});
  CHECK(grades.students.size() == 2);
  CHECK(has(grades.csv(), "\r\n,\"file0\",,,,,,\"Not graded: "));
  CHECK(has(grades.refused.at(0).error.message, "it also has raft/leader_crash"));
  CHECK(has(graded({honest()}, other.assignment()).refused.at(0).error.message, "it lacks raft/leader_crash"));
  const Grades by_link = graded({honest()}, Assignment{"Week 4", {kName}});
  CHECK(by_link.students.empty());
  CHECK(has(by_link.refused.at(0).error.message, "expected one of \"Week 4\""));
  CHECK(graded({}).tasks.empty());
}

TEST_CASE("without the homework, each file is marked for what it holds, and has no total", "[homework]") {
  Result longer = result_of("Bob", 0, goal_by("a1"));
  longer.work.insert(longer.work.begin(), {"course/paxos"});
  const Grades grades = graded({honest("Ada"), longer}, {}, 10'000);
  CHECK(grades.refused.empty());
  CHECK(graded({honest("Ada"), honest("Bob")}).students.at(1).notes.empty());
  CHECK(grades.students.at(0).marks == Marks{Mark::right, Mark::right, Mark::not_in_file, Mark::not_in_file});
  CHECK(grades.students.at(1).marks == Marks{Mark::wrong, Mark::right, Mark::missing, Mark::missing});
  CHECK(grades.lesson_lines(grades.students[0]) == std::vector{grades.lessons[0].title + " 2 of 2"});
  CHECK(has(grades.csv(), "\"Ada\",\"file0\",2,,,,0,0,\"\""));
}

TEST_CASE("the same result counts once, and is named", "[homework]") {
  const Grades grades = graded({honest(), honest()}, honest().assignment());
  CHECK(grades.students.size() == 1);
  CHECK(grades.students.at(0).notes.empty());
  CHECK(grades.of_task(0).right == 1);
  CHECK(grades.repeated.at(0).sentence() == "file1 is the same result as file0, and counts once.");
}

TEST_CASE("two results with one name, and identical results, are pointed out", "[homework]") {
  const Grades grades =
      graded({honest("Ada"), result_of("ada ", 0, goal_by("a1")), honest("Bob")}, honest().assignment());
  CHECK(grades.students[1].notes == std::vector<std::string>{"Another result has the same name: file0."});
  CHECK(grades.students[2].notes == std::vector<std::string>{"All answers and commands are the same as in file0."});
}

TEST_CASE("a copy is pointed out, whatever was edited that the student did not do", "[homework]") {
  Result copy = honest("Eve");
  copy.work[0].answers[0].right = false;
  copy.work[0].answers.push_back({0, 0, "", false});
  copy.work[0].goals[0].text_hash = copy.work[0].tasks = "0";
  ++copy.work[0].goals[0].events;
  const std::vector<std::string> notes = graded({honest(), copy}, copy.assignment()).students[1].notes;
  REQUIRE(notes.size() == 2);
  CHECK(notes[0] == "All answers and commands are the same as in file0.");
  CHECK(notes[1].ends_with("or edited the file."));
}

TEST_CASE("no work does not look like wrong work", "[homework]") {
  Result wrong = result_of("Bob", 0, {});
  wrong.work[0].goals.clear();
  const Grades grades = graded({wrong, {"Week 3", "Cy", {{kName}}}}, wrong.assignment());
  CHECK(grades.total(grades.students[0]).text() == "0");
  CHECK(grades.total(grades.students[1]).text() == "-");
  CHECK(has(grades.csv(), "\"file1\",,0,2,0,0,\"This result is empty"));
}

TEST_CASE("a lesson and its second part share a column", "[homework]") {
  Result result{"T", "Ada", {}};
  for (const std::string& name : assignment_of("T", {"agreement/duelling_proposers", kName}).scenarios)
    result.work.push_back({name});
  const Grades grades = graded({result}, {}, 10'000);
  REQUIRE(grades.lessons.size() == 2);
  CHECK(grades.tasks[grades.lessons[0].tasks - 1].scenario == "agreement/duelling_proposers_cured");
  const Task& last = grades.tasks[grades.lessons[0].tasks - 1];
  const Scenario first = std::get<Scenario>(load_builtin("agreement/duelling_proposers"));
  CHECK(last.place == first.title + ", step " + std::to_string(first.lesson->steps.size() + last.step + 1));
}

TEST_CASE("no name becomes a formula or another field in the CSV", "[homework]") {
  const std::string csv =
      graded({honest("=1+1"), honest("\t@SUM(A1)"), honest("-2"), honest("+2"), honest("a\",=1;=2\n=3")}).csv();
  for (const char* field : {"\n\"'=1+1\",", "\n\"'-2\",", "\n\"'+2\",", "\n\"a\"\",=1,=2"}) CHECK(has(csv, field));
  CHECK_FALSE(has(csv, "\"@"));
  CHECK(std::count(csv.begin(), csv.end(), '\n') == 6);
  CHECK(graded({honest("Zo\xc3\xab")}).csv().starts_with("\xef\xbb\xbfStudent,"));
}

TEST_CASE("homework keeps its edition, and is graded by it", "[homework]") {
  CHECK(std::get<Assignment>(read_link(link_to({"Week 3", {kName}}))).edition == kEdition);
  CHECK(std::holds_alternative<InputError>(read_link(link_to({"Week 3", {kName}, {}, kEdition + 1}))));
  const std::string unmarked = edited_text(result_text(honest()), {Edit::remove("/edition")});
  CHECK(std::get<Result>(read_result(unmarked)).edition == kEditionOfRelease10);

  const std::string name = "course/retry_storm";
  const auto first = std::get<Scenario>(load_scenario(text_in_edition(name, 1), name));
  const Result result{"Week 3", "Ada", {{name, tasks_fingerprint(first.text), {{1, 0, "", true}}}}};
  const Grades grades = graded({result}, Assignment{"Week 3", {name}, {}, 1}, 1'000'000);
  CHECK(grades.lessons.at(0).title == first.title);
  CHECK(grades.students.at(0).marks.at(0) == Mark::right);
  CHECK(has(grades.students.at(0).notes.at(0), "earlier version"));
}

}  // namespace netsplit::grader_test
