#pragma once
#include "core/lesson/check.h"
#include "core/lesson/rehearsal.h"

namespace netsplit::lesson {

/// One step under test.
struct CheckedStep {
  const Scenario& original;
  const Scenario& run;  ///< With the step's settings.
  std::size_t number;
  LessonReport& report;
  Bindings& bindings;

  const LessonStep& step() const { return run.lesson->steps[number]; }
};

/// `asked` stands at the moment at which the reader answers.
void check_question(const CheckedStep& checked, const Rehearsal& asked);
/// Returns where the next step begins.
Rehearsal::Start check_goal(const CheckedStep& checked, const Rehearsal::Start& start);

}  // namespace netsplit::lesson
