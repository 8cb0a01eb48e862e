#pragma once
#include <string>
#include <string_view>
#include <utility>

#include "web/views/panels/lesson.h"

// What the files of the lesson's panel share.
namespace netsplit::lesson_parts {

using LessonAction = request::Learn::What;

inline void gap(float height) { ImGui::Dummy({0, height}); }

inline void learn(const PanelContext& context, LessonAction what, int number = 0, std::string text = {}) {
  context.ask(request::Learn{what, number, std::move(text)});
}

/// A finger that has scrolled the text does not press the button on which it ends.
inline bool has_dragged() {
  return ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen && ImGui::IsMouseReleased(0) &&
         ImGui::GetIO().MouseDragMaxDistanceSqr[0] > 100;
}

// lesson_scrolling.cpp

void begin_scrolling(const PanelContext& context, const char* id, float height, bool to_top);
/// Returns the height of the content.
float end_scrolling(const PanelContext& context, const char* logged_as);

// lesson_task.cpp

/// A button as wide as the pane whose words may take several lines.
bool choice_button(const PanelContext& context, const std::string& id, std::string_view text, const char* icon,
                   ImU32 ink, ImU32 fill, bool enabled);
/// An icon and a short text in one colour.
void label(const PanelContext& context, const char* icon, ImU32 ink, std::string_view text);
/// The step that is shown has a question without a result, or a goal that is not reached.
bool has_open_task(const LessonGuide& guide);
/// The reader has tried to reach the goal, and waiting or pressing more of its buttons will not help.
bool has_missed_goal(const PanelContext& context);
/// Draws the step's question and goal. Returns the position in the window at which their outcome begins.
float draw_task(const PanelContext& context, std::string& typed);

// lesson_navigation.cpp

/// A dot for each step, and the buttons to move between steps and to leave.
void draw_progress_row(const PanelContext& context);
/// The buttons at the foot of the panel. With `one_row` they include what the progress row would have.
void draw_navigation(const PanelContext& context, const OtherPicture& other, bool one_row);

}  // namespace netsplit::lesson_parts
