#pragma once
#include <optional>
#include <string>

#include "web/model/lesson/lesson_progress.h"

namespace netsplit {

/// The key under which first_skipped_step is stored when the reader comes to a lesson's end. Its text is empty if there is none.
inline std::string place_of_skipped(const std::string& scenario) { return "skipped/" + scenario; }

/// The first step whose question has no answer, or whose goal was not reached.
inline std::optional<int> first_skipped_step(const Lesson& lesson, const LessonProgress& progress) {
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    const LessonProgress::Step& done = progress.steps[i];
    if ((lesson.steps[i].question && done.choice < 0 && done.typed.empty()) || (lesson.steps[i].goal && !done.reached))
      return static_cast<int>(i);
  }
  return std::nullopt;
}

}  // namespace netsplit
