#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "web/model/lesson/lesson_guide.h"

namespace netsplit {

/// The text of the step that is shown, and in it what the measures come to that it names. REQUIRES: active, and not at the
/// verdict.
std::string step_words(const LessonGuide& guide);
/// The same of what is told after the question of that step, and at the end of the lesson.
std::string explanation_words(const LessonGuide& guide);
std::string verdict_words(const LessonGuide& guide);
/// What became of the question of the step that is shown, in a sentence; empty while it is open.
std::string outcome_words(const LessonGuide& guide);
/// "You predicted 2 of 3 and reached 1 of 1 goal."
std::string result_words(const LessonGuide& guide);
/// CommonMark as plain words in one line.
std::string plain_lesson_text(std::string_view markdown);

/// The lesson as it stands, for those who read it without the picture: a JSON array of elements in order, each
///     {"is": "heading|text|item|choice|number|button|said", "text": "...", "id": "what App::learn takes", "on": true}
/// "on" marks the choice that was made. A "slider" has "at_least", "at_most" and its "value" besides. Empty when the
/// scenario has no lesson.
std::string lesson_json(const LessonGuide& guide);

}  // namespace netsplit
