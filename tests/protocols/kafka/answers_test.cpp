// The explanations in the lessons are written for one answer, so the runs have to keep giving that one.
#include <catch2/catch_test_macros.hpp>

#include "core/timeline/measure.h"

namespace netsplit::kafka::answers_test {
namespace {

/// One letter for each question: a for its first choice.
std::string right_choices(const std::string& name) {
  const auto scenario = std::get<Scenario>(load_builtin("kafka/" + name));
  std::string right;
  for (const LessonStep& step : scenario.lesson->steps) {
    if (!step.question) continue;
    Measurement measurement(scenario, {step.question->answer});
    while (!measurement.advance(1'000'000)) {}
    const std::optional<Amount> amount = measurement.amount();
    for (std::size_t i = 0; i < step.question->choices.size(); ++i)
      if (amount && contains(step.question->choices[i].right_if, *amount)) right += static_cast<char>('a' + i);
  }
  return right;
}

}  // namespace

TEST_CASE("the questions on Kafka's partitions, replicas and groups have the answers that they explain", "[kafka]") {
  // The first question names the partition that the producer draws with this seed.
  CHECK(right_choices("where_does_it_go") == "cb");
  CHECK(right_choices("faster_alone") == "cb");
  CHECK(right_choices("one_copy") == "c");
  CHECK(right_choices("leader_came_back") == "cc");
  CHECK(right_choices("rebalance_storm") == "cc");
  CHECK(right_choices("rebalance_storm_cured") == "c");
  CHECK(right_choices("monday_morning") == "c");
  CHECK(right_choices("monday_morning_cured") == "b");
  CHECK(right_choices("share_group") == "c");
}

}  // namespace netsplit::kafka::answers_test
