#include "web/views/panels/foot_bar.h"

#include <algorithm>

#include "icons.h"
#include "web/base/words.h"
#include "web/views/panels/top_bar.h"

namespace netsplit {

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

    const Rect rest{at, {rect.max.x - (phone ? 2.0f : 8.0f), rect.max.y}};
    const int step = context.lesson.progress().step;
    const ButtonLook begin{.icon = phone ? nullptr : ICON_GRADUATION_CAP,
                           .label = phone      ? tr("Lesson")
                                    : step > 0 ? tr("Continue the lesson")
                                               : tr("Begin the lesson"),
                           .kind = ButtonKind::quiet};
    // The open pane has a button of its own.
    if (!draw_shrink_button(context, rest, true) && context.lesson.is_offered() && (phone || !panes.lesson)) {
      ImGui::SetCursorScreenPos({std::max(at.x, rest.max.x - button_width(context.ui, begin)), at.y});
      if (button(context.ui, "lesson.begin", begin))
        context.ask(request::Learn{request::Learn::What::go, std::max(0, step), {}});
    }
  }
  end_pane();
}

}  // namespace netsplit
