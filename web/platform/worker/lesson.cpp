// Checks a lesson for its editor, in a worker.
#include <emscripten.h>

#include <string>

#include "core/lesson/check.h"
#include "core/lesson/inventory.h"

/// The JSON of `netsplit lesson check`, or with `fields` of `netsplit lesson fields`; null if there is nothing to check.
/// Valid until the next call.
extern "C" EMSCRIPTEN_KEEPALIVE const char* netsplit_lesson_report(const char* text, int fields) {
  using namespace netsplit;
  static std::string answer;
  const auto loaded = load_scenario(text, "lesson");
  const auto* scenario = std::get_if<Scenario>(&loaded);
  if (!scenario || (fields == 0 && !scenario->lesson)) return "null";
  answer = fields != 0 ? lesson::inventory_json(lesson::inventory_of(*scenario, scenario->until))
                       : lesson::check(*scenario).json();
  return answer.c_str();
}
