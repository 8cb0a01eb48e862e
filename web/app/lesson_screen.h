#pragma once
#include <string_view>

#include "web/model/run/selection.h"

namespace netsplit {

/// What a lesson asks of the screen.
class LessonScreen {
 public:
  virtual ~LessonScreen() = default;
  /// Shows only the lesson, the stage and the view that the step names. With an empty name, the view stays as it is.
  virtual void begin_step(std::string_view view) = 0;
  /// The run is about to play. Where there is room for only one picture, the stage replaces a view in which nothing moves.
  virtual void show_stage_over_static_view() = 0;
  /// Another scenario has no use for the view that a step of this one chose.
  virtual void forget_step_view() = 0;
  /// The lesson made this selection. One that the reader makes opens the inspector.
  virtual void ignore_selection(const Selection& selection) = 0;
};

}  // namespace netsplit
