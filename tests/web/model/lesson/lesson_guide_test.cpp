#include "web/model/lesson/lesson_guide.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "web/model/lesson/lesson_words.h"

namespace netsplit::lesson_guide_test {

namespace {

constexpr std::string_view kText = R"({
  "version": 1, "seed": 7, "until": "8s", "nodes": [{"name": "s1..s3", "role": "raft.server"}, {"name": "c1", "role": "kv.client"}],
  "faults": [{"at": "5s", "do": "crash", "node": "s1", "for": "1s"}],
  "lesson": {"teaches": ["things"], "verdict": "The *end*.", "next": "raft/figure_8", "steps": [
    {"title": "First", "text": "Look.", "at": "1s", "question": {"ask": "How many crash?", "hint": "few", "answer": {"count": {"record": "crashed"}},
      "choices": [{"text": "none", "is": 0, "reply": "But one does."}, {"text": "one", "is": 1}], "explain": "s1 does.", "show": "6s"}},
    {"title": "Second", "text": "When?", "question": {"ask": "When?", "number": {"unit": "s", "tolerance": 0.1},
      "answer": {"time_of": {"record": "crashed"}}}},
    {"title": "Third", "text": "Never.", "question": {"ask": "When?", "number": {"unit": "ms"}, "answer": {"time_of": {"record": "paused"}}}},
    {"title": "Fourth", "text": "Do.", "goal": {"say": "Two down.", "when": [{"standing": {"is": "down"}, "at_least": 2}], "done": "Well."}}
  ]}})";

struct Learner {
  Learner() : scenario(std::get<Scenario>(load_scenario(kText, "test"))) { guide.open(scenario, {}); }
  void measure_all() {
    int slices = 0;
    while (guide.measure(200)) REQUIRE(++slices < 100'000);
  }
  void watch() {
    Timeline timeline(scenario.spec);
    timeline.seek(*guide.step().question->show);
    guide.follow(timeline);
  }
  Scenario scenario;
  LessonGuide guide;
};

using Mark = LessonGuide::Mark;

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("an answer is judged by what was measured, and stays as it was given") {
  Learner learner;
  LessonGuide& guide = learner.guide;
  CHECK_FALSE(guide.active());
  guide.go(0);
  CHECK(guide.mark(0) == Mark::open);
  guide.choose(0);
  CHECK(guide.mark(0) == Mark::working);
  learner.measure_all();
  CHECK(guide.mark(0) == Mark::wrong);
  CHECK(guide.is_right(0, 1));
  guide.choose(1);
  CHECK(guide.step_progress().choice == 0);
  learner.watch();
  CHECK(outcome_words(guide) ==
        "Not right. You answered \xe2\x80\x9c" + guide.step().question->choices[0].text + "\xe2\x80\x9d.");
  CHECK(guide.score() == std::pair{0, 3});
}

TEST_CASE("a number is right within its tolerance, in its unit") {
  for (const auto& [typed, mark] : {std::pair{"5", Mark::right},
                                    {"5.4", Mark::right},
                                    {"4,6", Mark::right},
                                    {"5.6", Mark::wrong},
                                    {"5000", Mark::wrong},
                                    {"5000 ms", Mark::right},
                                    {"5 ms", Mark::wrong},
                                    {"5 kg", Mark::open},
                                    {"-5", Mark::wrong},
                                    {"", Mark::open},
                                    {"abc", Mark::open},
                                    {"5..", Mark::open}}) {
    Learner learner;
    learner.guide.go(1);
    learner.guide.type(typed);
    learner.measure_all();
    INFO(typed);
    CHECK(learner.guide.mark(1) == mark);
  }
  CHECK(typed_amount("2.5", "ms") == Amount{Amount::Unit::duration, 2'500'000, {}});
  CHECK(typed_amount("7", "") == Amount{Amount::Unit::number, 7, {}});
  CHECK_FALSE(typed_amount("7.5", ""));
  CHECK_FALSE(typed_amount("9999999999999999", "min"));
}

TEST_CASE("the unit of a typed answer is read or refused") {
  const auto stored = [](std::string_view typed, std::string_view unit) {
    const auto amount = typed_amount(typed, unit);
    return amount ? stored_answer(*amount, unit) : "refused";
  };
  CHECK(stored("235 ms", "s") == "0.235");
  CHECK(stored("1,5s", "ms") == "1500");
  CHECK(stored("1 min 30 s", "min") == "1.5");
  CHECK(stored("100", "s") == "100");
  CHECK(stored("0", "s") == "0");
  CHECK(typed_amount(stored("1 s", "min"), "min") == typed_amount("1", "s"));
  CHECK(stored("12.5 %", "%") == "125");
  CHECK(stored("1,000", "") == "1000");
  for (const char* unit : {"", "s", "%"})
    for (const char* typed : {"2k", "1e3", "3 MB", "2 to 3", "ms"}) CHECK(stored(typed, unit) == "refused");
  CHECK(stored("5 s", "") == "refused");
  CHECK(stored("5 %", "s") == "refused");
  CHECK(stored("5 ms", "%") == "refused");
}

TEST_CASE("a question whose answer never happens says so") {
  Learner learner;
  learner.guide.go(2);
  learner.guide.type("3");
  learner.measure_all();
  CHECK_FALSE(learner.guide.answer(2));
  CHECK(outcome_words(learner.guide) == "This run has no answer");
}

TEST_CASE("a goal is reached by hand, once, where the run grows") {
  Learner learner;
  LessonGuide& guide = learner.guide;
  guide.go(3);
  Timeline timeline(learner.scenario.spec, {learner.scenario.limits(learner.scenario.until)});
  timeline.seek(2s);
  CHECK_FALSE(guide.follow(timeline));
  timeline.act(command::Crash{node_id(1)});
  CHECK_FALSE(guide.follow(timeline));
  timeline.act(command::Crash{node_id(2)});
  CHECK(guide.follow(timeline));
  CHECK(guide.step_progress().reached);
  CHECK_FALSE(guide.follow(timeline));
  CHECK(guide.goals() == std::pair{1, 1});
}

TEST_CASE("progress comes back on the next visit, and not after the questions have changed") {
  Learner learner;
  learner.guide.go(0);
  learner.guide.choose(1);
  learner.guide.go(1);
  learner.guide.type("5");
  const Lesson& lesson = *learner.scenario.lesson;
  const std::string kept = learner.guide.progress().to_text(lesson);
  CHECK(LessonProgress::from_text(kept, lesson) == learner.guide.progress());
  LessonGuide again;
  again.open(learner.scenario, kept);
  CHECK_FALSE(again.active());
  CHECK(again.progress().step == 1);
  again.go(again.progress().step);
  while (again.measure(1'000'000)) {}
  CHECK(again.score() == std::pair{2, 3});
  Lesson changed = lesson;
  changed.steps[0].question->ask = "The same in better words?";
  CHECK(LessonProgress::from_text(kept, changed) == learner.guide.progress());
  std::swap(changed.steps[0].question->choices[0], changed.steps[0].question->choices[1]);
  CHECK(LessonProgress::from_text(kept, changed).step == LessonProgress::kNotBegun);
  again.start_again();
  CHECK((again.progress().step == 0 && !again.answered(0)));
}

TEST_CASE("a text tells what its measures come to at the moment shown") {
  const Scenario scenario = std::get<Scenario>(load_scenario(R"({
    "version": 1, "until": "8s", "nodes": [{"name": "s1..s3", "role": "raft.server"}],
    "faults": [{"at": "5s", "do": "crash", "node": "s1"}],
    "measures": [{"name": "gone", "count": {"record": "crashed"}}, {"name": "when", "time_of": {"record": "crashed"}}],
    "lesson": {"steps": [{"text": "Gone: {gone}, since {when}."}, {"text": "Well."}]}})",
                                                             "test"));
  LessonGuide guide;
  guide.open(scenario, {});
  guide.go(0);
  Timeline timeline(scenario.spec, {scenario.limits(scenario.until)});
  const auto told = [&](Time moment) {
    timeline.seek(moment);
    guide.follow(timeline);
    return step_words(guide);
  };
  CHECK(told(4s) == "Gone: 0, since \xe2\x80\x93.");
  CHECK(told(6s) == "Gone: 1, since 5 s.");
  CHECK(told(4s) == "Gone: 0, since \xe2\x80\x93.");
  CHECK(has(lesson_json(guide), "Gone: 0"));
  guide.go(1);
  CHECK(step_words(guide) == "Well.");
}

TEST_CASE("a share in a text is rounded, but never to all or nothing") {
  CHECK(share_words({166'666'666}) == "16.7 %");
  CHECK(share_words({999'994'000}) == "99.9994 %");
  CHECK(share_words({12'345}) == "0.00123 %");
  CHECK(share_words(Ratio::one()) == "100 %");
}

TEST_CASE("an explanation and the verdict tell what measures come to in a run of the scenario") {
  const auto scenario_with = [](std::string_view faults) {
    return std::get<Scenario>(load_scenario(fmt::format(R"({{
      "version": 1, "until": "8s", "nodes": [{{"name": "s1..s3", "role": "raft.server"}}], "faults": [{}],
      "measures": [{{"name": "gone", "count": {{"record": "crashed"}}}}, {{"name": "back", "time_of": {{"record": "restarted"}}}}],
      "lesson": {{"verdict": "{{gone}} gone, back at {{back}}.", "steps": [{{"text": "t", "question": {{"ask": "?",
        "number": {{}}, "answer": {{"count": {{"record": "crashed"}}}}, "explain": "It was {{gone}}."}}}}]}}}})",
                                                        faults),
                                            "test"));
  };
  const Scenario one = scenario_with(R"({"at": "5s", "do": "crash", "node": "s1"})");
  LessonGuide guide;
  guide.open(one, {});
  guide.go(0);
  CHECK(explanation_words(guide) == "It was \xe2\x80\x93.");  // not known yet
  while (guide.measure(1'000'000)) {}
  CHECK(explanation_words(guide) == "It was 1.");
  guide.go(1);
  CHECK(verdict_words(guide) == "1 gone, back at \xe2\x80\x93.");
  CHECK(has(lesson_json(guide), "1 gone"));
  const Scenario two = scenario_with(R"({"at": "5s", "do": "crash", "node": "s1..s2", "for": "1s"})");
  guide.open(two, {});
  guide.go(1);
  while (guide.measure(1'000'000)) {}
  CHECK(verdict_words(guide) == "2 gone, back at 6 s.");
}

TEST_CASE("what was kept is read with suspicion") {
  const Learner learner;
  const Lesson& lesson = *learner.scenario.lesson;
  LessonGuide guide;
  guide.open(learner.scenario, {});
  guide.go(0);
  const std::string good = guide.progress().to_text(lesson);
  const std::string head = good.substr(0, good.find(' ', 2));
  for (const std::string& tail :
       {std::string(" 99 99 -1;0; -1;0; -1;0; -1;0;"), std::string(" 0 0 7;0; -1;0; -1;0; -1;0;"), std::string(" 0 -1"),
        std::string(" x y"), std::string(), std::string(10'000, ' ')})
    CHECK(LessonProgress::from_text(head + tail, lesson).step == LessonProgress::kNotBegun);
  const auto odd = LessonProgress::from_text(head + " 1 1 -1;0; -1;0;<script>42 -1;0; -1;0;", lesson);
  CHECK(odd.steps[1].typed == "42");
}

TEST_CASE("the elements of a lesson say all that the panel shows") {
  Learner learner;
  LessonGuide& guide = learner.guide;
  CHECK(has(lesson_json(guide), R"({"is":"button","text":"Begin the lesson","id":"go.0","on":false})"));
  guide.go(0);
  std::string json = lesson_json(guide);
  CHECK(has(json, "Step 1 of 4. First"));
  CHECK(has(json, R"({"is":"choice","text":"one","id":"choose.1","on":false})"));
  CHECK(has(json, R"("id":"hint")"));
  CHECK_FALSE(has(json, "few"));
  guide.show_hint();
  CHECK(has(lesson_json(guide), "few"));
  guide.choose(0);
  learner.measure_all();
  learner.watch();
  json = lesson_json(guide);
  CHECK(has(json, "Not right. You answered"));
  CHECK(has(json, "But one does."));
  CHECK(has(json, "s1 does."));
  CHECK(has(json, "one (correct in this run)"));
  CHECK(has(json, R"("id":"watch")"));
  guide.go(1);
  CHECK(has(lesson_json(guide), R"({"is":"number","text":"Your answer, in s","id":"type","on":false})"));
  guide.go(4);
  json = lesson_json(guide);
  CHECK(has(json, "The end."));
  CHECK(has(json, "Right predictions: 0 of 3. Goals reached: 0 of 1."));
  CHECK(has(json, R"("id":"next")"));
  LessonGuide none;
  CHECK(lesson_json(none) == "[]");
}

TEST_CASE("the steps of the other part keep their marks", "[full]") {
  const Scenario first = std::get<Scenario>(load_builtin("agreement/duelling_proposers"));
  const Scenario second = std::get<Scenario>(load_builtin("agreement/duelling_proposers_cured"));
  LessonGuide before;
  before.open(first, {});
  before.go(0);
  before.choose(2);
  LessonGuide guide;
  guide.open(second, {}, before.progress().to_text(*first.lesson));
  guide.go(0);
  while (guide.measure(100'000)) {}
  CHECK(guide.visit(0) == LessonGuide::Visit::solved);
  CHECK(guide.visit(guide.steps_before() - 1) == LessonGuide::Visit::none);
  CHECK(guide.visit(guide.steps_before()) == LessonGuide::Visit::seen);
  CHECK(guide.score() == std::pair(1, 2));
}

TEST_CASE("a claim that broke before the lesson begins is withheld until the first question is answered", "[full]") {
  const Scenario scenario = std::get<Scenario>(load_builtin("cdn/stampede"));
  const Time early = std::chrono::milliseconds{3};
  LessonGuide guide;
  guide.open(scenario, {});
  CHECK_FALSE(withholds_verdict(guide, early));
  guide.go(1);
  CHECK(withholds_verdict(guide, early));
  CHECK_FALSE(withholds_verdict(guide, std::chrono::seconds{10}));
  guide.type("100");
  CHECK_FALSE(withholds_verdict(guide, early));
}

TEST_CASE("thousandths are asked for and told in per cent, and stored as they always were") {
  const Scenario scenario = std::get<Scenario>(load_builtin("services/hash_ring"));
  LessonGuide guide;
  guide.open(scenario, {});
  guide.go(2);
  guide.type("3,2");
  CHECK(guide.step_progress().typed == "32");
  CHECK(guide.typed(2) == "3.2");
  CHECK(is_right_answer(*guide.step().question, -1, "32", {Amount::Unit::number, 35, {}}));
  Lesson released = *scenario.lesson;
  released.steps[2].question->unit.clear();
  CHECK(guide.progress().to_text(released) == guide.progress().to_text(*scenario.lesson));
}

}  // namespace netsplit::lesson_guide_test
