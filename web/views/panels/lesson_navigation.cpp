// The buttons that lead through a lesson.
#include <algorithm>

#include "icons.h"
#include "web/base/widgets/double_click.h"
#include "web/base/words.h"
#include "web/model/lesson/lesson_words.h"
#include "web/model/lesson/skipped_tasks.h"
#include "web/views/panels/lesson_parts.h"

namespace netsplit::lesson_parts {
namespace {

bool can_go_back(const LessonGuide& guide) { return guide.steps_before() + guide.progress().step > 0; }

void go_back(const PanelContext& context) {
  const int step = context.lesson.progress().step;
  learn(context, step > 0 ? LessonAction::go : LessonAction::go_back, step - 1);
}

bool can_go_on(const LessonGuide& guide) {
  return !guide.at_verdict() || guide.steps_after() > 0 || !guide.lesson()->next.empty();
}

void go_on(const PanelContext& context) {
  const LessonGuide& guide = context.lesson;
  learn(context, guide.at_verdict() ? LessonAction::follow_on : LessonAction::go, guide.progress().step + 1);
}

std::string where_words(const LessonGuide& guide) {
  if (!guide.at_verdict()) return position_words(guide);
  if (guide.steps_after() > 0) return tr("Halfway");
  const auto skipped = first_skipped_step(*guide.lesson(), guide.progress());
  return skipped ? trf("Step {} skipped", guide.steps_before() + *skipped + 1) : tr("Done");
}

ButtonLook leave_look(float height) {
  return {.icon = ICON_X,
          .tip = tr("Leave the lesson. You can continue here later."),
          .kind = ButtonKind::quiet,
          .height = height};
}

void draw_dots(const PanelContext& context, ImVec2 first, float room) {
  const LessonGuide& guide = context.lesson;
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const float pitch = std::min(14.0f, room / static_cast<float>(std::max(1, guide.steps_in_all())));
  if (pitch < 6) return;
  for (int dot = 0; dot < guide.steps_in_all(); ++dot) {
    const ImVec2 centre{first.x + pitch * static_cast<float>(dot), first.y};
    const LessonGuide::Visit visit = guide.visit(dot);
    const bool solved = visit == LessonGuide::Visit::solved;
    if (!guide.at_verdict() && dot == guide.steps_before() + guide.progress().step)
      out.AddCircleFilled(centre, 5, p.accent, 20);
    else if (visit != LessonGuide::Visit::none)
      out.AddCircleFilled(centre, 3.5f, solved ? context.ui.theme.tone(Tone::good) : p.muted, 16);
    else
      out.AddCircle(centre, 3.5f, p.faint, 16, 1.2f);
  }
}

ButtonLook forward_look(const LessonGuide& guide) {
  if (guide.at_verdict())
    return {.icon = ICON_ARROW_RIGHT,
            .label = guide.steps_after() > 0 ? tr("The remedy") : tr("Next lesson"),
            .kind = ButtonKind::primary};
  if (has_open_task(guide)) return {.label = tr("Skip"), .kind = ButtonKind::quiet};
  const bool last = guide.progress().step + 1 == guide.steps() && guide.steps_after() == 0;
  return {.label = last ? tr("Finish") : tr("Next"), .kind = ButtonKind::primary, .width = 72};
}

bool offers_hint(const LessonGuide& guide) {
  if (!has_open_task(guide) || guide.hint_shown()) return false;
  const LessonStep& step = guide.step();
  return (step.question && !step.question->hint.empty()) || (step.goal && !step.goal->hint.empty());
}

/// Places buttons from both ends of a row. One that does not fit loses its label.
struct ButtonRow {
  const PanelContext& context;
  float y = 0;
  float left = 0;
  float right = 0;

  bool place(const char* id, ButtonLook look, bool on_right, float keep_free = 0) {
    constexpr float kBetween = 4;
    if (look.icon && !look.label.empty() && button_width(context.ui, look) > right - left - keep_free) {
      look.tip = look.label;
      look.label = {};
    }
    const float width = button_width(context.ui, look);
    ImGui::SetCursorScreenPos({on_right ? right - width : left, y});
    (on_right ? right : left) += on_right ? -width - kBetween : width + kBetween;
    return button(context.ui, id, look);
  }
};

/// The main button between the answer and the explanation.
void draw_watch(const PanelContext& context, ButtonRow& row) {
  const LessonStep& step = context.lesson.step();
  const Time end = *step.question->show;
  const bool watching = context.playback.playing() && (step.to >= end || context.world().now() > step.to);
  if (watching && row.place("lesson.to_end",
                            {.icon = ICON_FAST_FORWARD, .label = tr("To the end"), .kind = ButtonKind::quiet}, true))
    context.ask(request::Seek{end});
  if (!watching &&
      row.place("lesson.watch", {.icon = ICON_PLAY, .label = tr("Watch it happen"), .kind = ButtonKind::primary}, true))
    learn(context, LessonAction::watch);
}

}  // namespace

void draw_progress_row(const PanelContext& context) {
  const LessonGuide& guide = context.lesson;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float height = context.ui.pressable(28);
  ButtonRow row{context, at.y, at.x, at.x + ImGui::GetContentRegionAvail().x};
  const auto arrow = [&](const char* id, const char* icon, std::string_view tip, bool enabled) {
    return row.place(id, {.icon = icon, .tip = tip, .kind = ButtonKind::quiet, .enabled = enabled, .height = height},
                     true);
  };
  if (row.place("lesson.leave", leave_look(height), true)) learn(context, LessonAction::leave);
  if (arrow("lesson.forward", ICON_CHEVRON_RIGHT, tr("Next step"), !guide.at_verdict())) go_on(context);
  const std::string where = where_words(guide);
  row.right -= text_width(context.fonts().regular12, where) + 4;
  draw_text(*ImGui::GetWindowDrawList(), context.fonts().regular12, {row.right + 4, at.y + height / 2 - 8},
            context.colours().muted, where);
  if (arrow("lesson.prev", ICON_CHEVRON_LEFT, tr("Previous step"), can_go_back(guide))) go_back(context);
  draw_dots(context, {at.x + 5, at.y + height / 2}, row.right - at.x - 4);
}

void draw_navigation(const PanelContext& context, const OtherPicture& other, bool one_row) {
  const LessonGuide& guide = context.lesson;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float square = context.ui.pressable(32) + 4;
  ButtonRow row{context, at.y, at.x - (one_row ? 8.0f : 0.0f), at.x + ImGui::GetContentRegionAvail().x};
  const bool narrow = one_row || row.right - row.left < 300;
  if (one_row && row.place("lesson.leave", leave_look(32), false)) learn(context, LessonAction::leave);
  const ButtonLook back{.icon = ICON_CHEVRON_LEFT,
                        .label = narrow ? "" : tr("Back"),
                        .tip = tr("Previous step"),
                        .kind = ButtonKind::quiet};
  if (can_go_back(guide) && row.place("lesson.back", back, false)) go_back(context);
  if (guide.awaits_watching())
    draw_watch(context, row);
  else if (can_go_on(guide) && row.place(guide.at_verdict() ? "lesson.on" : "lesson.next", forward_look(guide), true) &&
           !ends_double_click())
    go_on(context);
  const bool missed = has_missed_goal(context);
  const float for_other = other.id.empty() ? 0 : square;
  const bool can_retry = missed || (!guide.just_reached() && guide.took_action());
  if (can_retry) {
    // In a live goal, the reader goes on after a wrong action.
    const bool must_retry = missed && (!guide.has_live_goal() || context.timeline.finished());
    const ButtonLook retry{.icon = ICON_ROTATE_CCW,
                           .label = tr("Try again"),
                           .kind = must_retry ? ButtonKind::primary : ButtonKind::quiet};
    if (row.place("lesson.retry", retry, true, for_other)) learn(context, LessonAction::retry);
  }
  if (offers_hint(guide) && (!can_retry || guide.has_live_goal())) {
    const ButtonLook hint{.icon = ICON_LIGHTBULB,
                          .label = narrow || can_retry ? "" : tr("Hint"),
                          .tip = tr("Show a hint"),
                          .kind = ButtonKind::quiet};
    if (row.place("lesson.help", hint, true, for_other)) learn(context, LessonAction::hint);
  }
  if (!other.id.empty() &&
      row.place("lesson.picture", {.icon = ICON_EYE, .label = other.name, .kind = ButtonKind::quiet}, true))
    context.ask(request::ShowView{std::string(other.id)});
  const std::string where = where_words(guide);
  if (one_row && text_width(context.fonts().regular12, where) <= row.right - row.left + 4)
    draw_text(*ImGui::GetWindowDrawList(), context.fonts().regular12, {row.left, at.y + square / 2 - 10},
              context.colours().muted, where);
  // These are the keys that a presenter's remote control sends.
  if (!context.panes.presenting || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup)) return;
  if (ImGui::IsKeyPressed(ImGuiKey_PageDown, false) && can_go_on(guide))
    guide.awaits_watching() ? learn(context, LessonAction::watch) : go_on(context);
  if (ImGui::IsKeyPressed(ImGuiKey_PageUp, false) && can_go_back(guide)) go_back(context);
}

}  // namespace netsplit::lesson_parts
