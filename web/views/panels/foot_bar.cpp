#include "web/views/panels/foot_bar.h"

#include <algorithm>

#include "icons.h"
#include "web/base/words.h"
#include "web/views/panels/top_bar.h"

namespace netsplit {
namespace {

/// Shrinking, or else the scenario's lesson, unless the open pane has its own button for that.
void draw_next_step(const PanelContext& context, Rect room) {
  const LessonGuide& lesson = context.lesson;
  if (draw_shrink_button(context, room, true) || (context.panes.lesson && !context.phone)) return;
  if (!lesson.is_offered() && lesson.better_lesson().empty()) return;
  const int step = lesson.progress().step;
  const ButtonLook look{.icon = context.phone ? nullptr : ICON_GRADUATION_CAP,
                        .label = context.phone          ? tr("Lesson")
                                 : !lesson.is_offered() ? tr("Open the lesson")
                                 : step > 0             ? tr("Continue the lesson")
                                                        : tr("Begin the lesson"),
                        .kind = ButtonKind::quiet};
  ImGui::SetCursorScreenPos({std::max(room.min.x, room.max.x - button_width(context.ui, look)), room.min.y});
  if (!button(context.ui, lesson.is_offered() ? "lesson.begin" : "lesson.better", look)) return;
  lesson.is_offered() ? context.ask(request::Learn{request::Learn::What::go, std::max(0, step), {}})
                      : context.ask(request::Open{lesson.better_lesson()});
}

}  // namespace

void draw_foot_bar(const PanelContext& context, Rect rect, bool has_console) {
  using request::Pane;
  if (begin_pane(context.ui, "foot", rect.min, rect.max, context.colours().surface, {0, 0}, false)) {
    ImGui::GetWindowDrawList()->AddRectFilled(rect.min, {rect.max.x, rect.min.y + context.ui.theme.hairline()},
                                              context.colours().hairline);
    const bool phone = context.phone;
    ImVec2 at{rect.min.x + (phone ? 2.0f : 8.0f), (rect.min.y + rect.max.y - context.ui.pressable(32)) / 2};
    const auto pane = [&](const char* id, const char* icon, const char* label, const char* tip, bool open, Pane which) {
      const ButtonLook look{.icon = phone ? nullptr : icon,
                            .label = label,
                            .tip = tip,
                            .kind = ButtonKind::quiet,
                            .chosen = open && !phone};
      ImGui::SetCursorScreenPos(at);
      if (button(context.ui, id, look)) context.ask(request::TogglePane{which});
      at.x += button_width(context.ui, look) + (phone ? 0.0f : 4.0f);
    };
    const char* views = phone ? tr("Events") : has_console ? tr("kubectl, events and charts") : tr("Events and charts");
    const PaneChoice& panes = context.panes;
    pane("foot.lesson", ICON_PANEL_LEFT, tr("About"), tr("The scenario, its claims and what was assumed"), panes.lesson,
         Pane::lesson);
    pane("foot.lower", ICON_PANEL_BOTTOM, views, tr("Events, plots and all other views"), panes.lower || panes.large,
         Pane::lower);
    pane("foot.inspector", ICON_PANEL_RIGHT, tr("Inspector"), tr("The state and the settings of what is selected"),
         panes.inspector, Pane::inspector);
    draw_next_step(context, {at, {rect.max.x - (phone ? 2.0f : 8.0f), rect.max.y}});
  }
  end_pane();
}

}  // namespace netsplit
