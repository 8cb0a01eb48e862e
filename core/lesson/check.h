#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/scenario/measure.h"
#include "core/scenario/scenario.h"
#include "core/text/finding.h"

namespace netsplit::lesson {

struct LessonFinding {
  std::size_t step = 0;
  advice::Finding finding;  ///< At the level `info` it is advice, which fails nothing.
};

struct LessonReport {
  std::vector<LessonFinding> findings;
  std::vector<std::optional<Amount>> answers;  ///< By step.

  void add(std::size_t step, std::string rule, advice::Message problem, advice::Message change,
           ReportLevel level = ReportLevel::error);
  bool passes() const;
  std::string json() const;
};

/// Plays each step and each button of the lesson as a reader would. REQUIRES: the scenario has a lesson.
LessonReport check(const Scenario& scenario);

}  // namespace netsplit::lesson
