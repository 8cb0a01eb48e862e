// The lower pane: a row of tabs and the content of the selected one.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "icons.h"
#include "web/app/screen.h"
#include "web/base/words.h"
#include "web/views/common/fault_boundary.h"

namespace netsplit {
namespace {

constexpr float kHandle = 6;

void draw_edge(const PanelContext& context, Rect rect) {
  const float hairline = context.ui.theme.hairline();
  ImGui::GetWindowDrawList()->AddRectFilled(rect.min, {rect.max.x, rect.min.y + hairline}, context.colours().hairline);
}

/// The handle that is dragged to resize the pane.
void draw_handle(const PanelContext& context, Rect rect) {
  ImGui::SetCursorScreenPos(rect.min);
  ImGui::InvisibleButton("resize", {rect.width(), kHandle});
  if (ImGui::IsItemHovered() || ImGui::IsItemActive()) {
    ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeNS);
    ImGui::GetWindowDrawList()->AddRectFilled(rect.min, {rect.max.x, rect.min.y + 2}, context.colours().accent);
  }
  if (ImGui::IsItemActive()) context.ask(request::ResizeLower{rect.max.y - ImGui::GetIO().MousePos.y});
}

int number_of_console(std::span<const ViewName> views) {
  const auto is_it = [](const ViewName& view) { return view.id == kConsoleView; };
  return static_cast<int>(std::find_if(views.begin(), views.end(), is_it) - views.begin());
}

}  // namespace

/// If the scenario has a console, that gets the first tab and replaces the events.
void Screen::follow_console(const PanelContext& context) {
  const int console = number_of_console(views_);
  const bool has_console = !options_.embed && tools_->has_tab(kConsoleView, context);
  if (has_console != std::exchange(had_console_, has_console) && tab_ == (has_console ? 0 : console) &&
      !choice_.reading)
    tab_ = has_console ? console : 0;
}

void Screen::draw_lower(const PanelContext& context, Rect rect) {
  if (begin_pane(context.ui, "lower", rect.min, rect.max, context.colours().surface, {0, 0}, false)) {
    draw_edge(context, rect);
    options_.embed ? draw_embed_tabs(context, rect) : draw_tabs(context, rect);
    const float tabs = kTabRow + context.ui.pressable(32) - 32;
    // A phone has no large views, so a view that was large before the window narrowed returns to this pane.
    if ((context.phone || !choice_.large) && !options_.embed)
      draw_tab(context, {{rect.min.x, rect.min.y + tabs}, rect.max}, tab_);
  }
  end_pane();
}

void Screen::draw_step_view(const PanelContext& context, Rect rect) {
  if (begin_pane(context.ui, "step_view", rect.min, rect.max, context.colours().surface, {0, 0}, false)) {
    draw_edge(context, rect);
    draw_tab(context, {{rect.min.x, rect.min.y + kHandle}, rect.max}, tab_);
  }
  end_pane();
}

void Screen::draw_tabs(const PanelContext& context, Rect rect) {
  if (!context.phone && !choice_.large) draw_handle(context, rect);
  const int views = static_cast<int>(views_.size());
  const int console = number_of_console(views_);
  std::vector<std::string_view> names;
  std::vector<std::size_t> numbers;
  int shown = -1;
  const auto add = [&](int number, std::string_view name) {
    if (number == tab_) shown = static_cast<int>(names.size());
    names.push_back(name);
    numbers.push_back(static_cast<std::size_t>(number));
  };
  // A phone has no side panes. Their content gets the first tabs here, but is numbered after the views in `tab_`.
  if (context.phone)
    add(views + 1, is_drawing() ? tr("Draw") : context.lesson.is_offered() ? tr("Lesson") : tr("About"));
  if (context.phone) add(views, tr("Inspect"));
  for (int i = 0; i < views; ++i) {
    const int number = i == 0 ? console : i <= console ? i - 1 : i;
    const ViewName& view = views_[static_cast<std::size_t>(number)];
    const bool has_files = view.id == kAwsView && tools_->holds_aws_files();
    if (is_drawing() && number != tab_ && view.id != kWhyView && view.id != "plots" && view.id != kTracesView) continue;
    if (number == tab_ || has_files || tools_->has_tab(view.id, context)) add(number, view.name);
  }
  if (shown < 0) shown = static_cast<int>(names.size()) - 1;
  ImGui::SetCursorScreenPos({rect.min.x + 10, rect.min.y + kHandle});
  constexpr float kTools = 420;  // room for the chosen view's own switches
  constexpr float kLeastTabs = 150;
  const bool can_close = context.phone && choice_.is_workbench();
  const float width =
      std::max(kLeastTabs, rect.width() - 20 - (context.phone ? (can_close ? Ui::kFinger : 0) : kTools));
  const bool pressed = tabs(context.ui, "tabs", names, width, shown);
  tab_ = static_cast<int>(numbers[static_cast<std::size_t>(shown)]);
  const std::string_view id = chosen_view() ? views_[static_cast<std::size_t>(tab_)].id : "";
  if (pressed && (is_map(id) || id == kWhyView)) choose(id);  // It needs more room than a list.
  if (pressed) keep_panes();
  if (!context.phone) draw_tab_tools(context, rect.max.x - 12, rect.min.y + kHandle + 2);
  if (!can_close) return;
  ImGui::SetCursorScreenPos({rect.max.x - Ui::kFinger - 4, rect.min.y + kHandle});
  if (button(context.ui, "view.close", {.icon = ICON_X, .tip = tr("Close"), .kind = ButtonKind::quiet}))
    context.ask(request::TogglePane{request::Pane::lower});
}

/// An embed's tabs: the stage and the views replace one another.
void Screen::draw_embed_tabs(const PanelContext& context, Rect rect) const {
  std::vector<std::string_view> names;
  std::vector<std::string_view> ids;
  for (const ViewName& view : names_) {
    if (view.id != shown_view() && !tools_->has_tab(view.id, context)) continue;
    names.push_back(view.name);
    ids.push_back(view.id);
  }
  const ButtonLook open{.icon = ICON_EXTERNAL_LINK, .tip = tr("Open in Netsplit"), .kind = ButtonKind::quiet};
  const float width = button_width(context.ui, open);
  int chosen = static_cast<int>(std::find(ids.begin(), ids.end(), shown_view()) - ids.begin());
  ImGui::SetCursorScreenPos({rect.min.x + 8, rect.min.y + 5});
  if (tabs(context.ui, "tabs", names, rect.width() - width - 24, chosen))
    context.ask(request::ShowView{std::string(ids[static_cast<std::size_t>(chosen)])});
  ImGui::SetCursorScreenPos({rect.max.x - width - 8, rect.min.y + 5});
  if (button(context.ui, "embed.open", open)) context.ask(request::Browse{});
}

void Screen::draw_tab_tools(const PanelContext& context, float right, float y) const {
  const ButtonLook look{.icon = choice_.large ? ICON_MINIMIZE : ICON_MAXIMIZE,
                        .tip = choice_.large ? tr("Back to the stage") : tr("Enlarge this view, in place of the stage"),
                        .kind = ButtonKind::quiet,
                        .height = 28};
  const float width = button_width(context.ui, look);
  ImGui::SetCursorScreenPos({right - width, y});
  if (button(context.ui, "view.large", look)) context.ask(request::TogglePane{request::Pane::large});
  if (View* view = chosen_view()) view->draw_tools(context, right - width - 8, y);
}

void Screen::draw_tab(const PanelContext& context, Rect rect, int number) {
  const auto tab = static_cast<std::size_t>(number);
  View* view = tab < views_.size() ? &tools_->view(views_[tab].id) : nullptr;
  const float row = view ? view->row_height() : 0;
  const float height = row > 0 ? std::floor(rect.height() / row) * row : rect.height();
  context.ui.log.add("view", rect.min, rect.max);
  ImGui::SetCursorScreenPos(rect.min);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, view ? view->padding() : ImVec2(16, 4));
  if (ImGui::BeginChild(fmt::format("tab{}", tab).c_str(), {rect.width(), height},
                        ImGuiChildFlags_AlwaysUseWindowPadding)) {
    const bool inspects = tab == views_.size();
    const std::string_view name = view ? views_[tab].name : inspects ? tr("The inspector") : tr("The lesson");
    const bool drawn = draw_guarded(context, name, rect, [&] {
      if (view) return view->draw(context);
      if (inspects) return inspector_.draw(context);
      draw_lesson(context);
    });
    if (!drawn && view && context.faults.is_new(name))
      context.faults.attempt({}, [&] { tools_->renew_view(views_[tab].id); });
  }
  ImGui::EndChild();
  ImGui::PopStyleVar();
}

}  // namespace netsplit
