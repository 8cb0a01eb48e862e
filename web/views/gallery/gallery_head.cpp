// Draws the top of the home screen: its name and the search.
#include <algorithm>
#include <utility>

#include "icons.h"
#include "web/base/widgets/text_fields.h"
#include "web/base/words.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {

bool Gallery::draw_masthead(const PanelContext& context) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float middle = at.y + (context.phone ? 24.0f : 32.0f);
  float right = at.x + ImGui::GetContentRegionAvail().x;
  const auto place = [&](const char* id, const ButtonLook& look) {
    right -= button_width(context.ui, look);
    ImGui::SetCursorScreenPos({right, middle - button_height(context.ui, look) / 2});
    return button(context.ui, id, look);
  };
  const char* back = context.panes.reading   ? tr("Back to the lesson")
                     : context.panes.drawing ? tr("Back to the drawing")
                                             : tr("Workbench");
  const bool leaves = place("gallery.close", {.icon = ICON_ARROW_RIGHT,
                                              .label = context.phone ? "" : back,
                                              .tip = tr("Go to the open run (Esc)"),
                                              .kind = ButtonKind::quiet});
  if (place("gallery.manual", {.icon = ICON_BOOK_OPEN, .label = tr("Manual"), .kind = ButtonKind::quiet}))
    context.ask(request::OpenManual{});
  draw_logo(context.ui, {at.x + 10, middle});
  draw_text_cut(*ImGui::GetWindowDrawList(), context.fonts().semibold22, {at.x + 30, middle - 13}, right - at.x - 30,
                context.colours().text,
                right - at.x < 600 ? "Netsplit" : tr("Netsplit: learn distributed systems by breaking them"));
  ImGui::SetCursorScreenPos({at.x, 2 * middle - at.y + 6});
  return leaves;
}

void Gallery::draw_head(const PanelContext& context) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float room = ImGui::GetContentRegionAvail().x;
  ButtonLook lab = look_of("lab");
  lab.height = 34;
  if (context.phone) lab.label = {};
  const float lab_width = button_width(context.ui, lab) + 8;
  const float search = context.phone ? room - lab_width : 260;
  if (!context.phone)
    draw_text_cut(*ImGui::GetWindowDrawList(), context.fonts().regular14, {at.x, at.y + 5},
                  room - search - lab_width - 16, context.colours().muted,
                  tr("Each lesson is a system that runs. Predict what happens, then break it."));
  ImGui::SetCursorScreenPos({at.x + room - search - lab_width, at.y - 3});
  draw_query(context, search);
  draw_offer(context, "lab", {at.x + room - lab_width + 8, at.y - 3}, lab);
  card_look::go_on_below({at.x, at.y + context.ui.pressable(34) + 9});
}

void Gallery::draw_query(const PanelContext& context, float width) {
  const float height = context.ui.pressable(34);
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const ImVec2 max{min.x + width, min.y + height};
  const float middle = min.y + height / 2;
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  ImFont* font = context.fonts().regular14;
  out.AddRectFilled(min, max, p.background, Theme::kCorner);
  out.AddRect(min, max, query_.empty() ? p.hairline : p.accent, Theme::kCorner);
  draw_icon(out, context.fonts().icon16, {min.x + 18, middle}, p.muted, ICON_SEARCH);
  context.ui.log.add("gallery.search", min, max);
  const char* hint =
      context.phone ? tr("Search: outage, split brain \xe2\x80\xa6") : tr("Search: outage, exactly once \xe2\x80\xa6");
  std::string typed = query_;
  const ImVec2 at{min.x + 34, middle - 9};
  const float cross = query_.empty() ? 1 : height;
  if (!place_field(
          {"gallery.search", FieldKind::search, {at.x, min.y + 1}, {max.x - cross, max.y - 1}, {}, hint, p.text},
          typed)) {
    draw_text_cut(out, font, at, width - 38 - cross, query_.empty() ? p.muted : p.text, query_.empty() ? hint : query_);
    const float caret = query_.empty() ? at.x - 2 : std::min(at.x + text_width(font, query_) + 1, max.x - cross);
    out.AddRectFilled({caret, min.y + 9}, {caret + 1, max.y - 9}, p.accent);
  }
  find_typed(std::move(typed));
  if (query_.empty()) return;
  ImGui::SetCursorScreenPos({max.x - height + 3, min.y + 3});
  if (button(context.ui, "gallery.clear",
             {.icon = ICON_X,
              .tip = tr("Show all"),
              .kind = ButtonKind::quiet,
              .width = height - 6,
              .height = height - 6}))
    chosen_ = nullptr;
}

/// Shown when a search finds nothing: the query, and a way to clear it.
void Gallery::draw_nothing(const PanelContext& context) {
  const float room = room_;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float middle = at.x + room / 2;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  draw_icon(out, context.fonts().icon22, {middle, at.y + 70}, context.colours().muted, ICON_SEARCH);
  const std::string text = tr("No scenarios found for \xe2\x80\x9c") + query_ + "\xe2\x80\x9d.";
  const float width = std::min(room, text_width(context.fonts().semibold14, text));
  draw_text_cut(out, context.fonts().semibold14, {middle - width / 2, at.y + 92}, width + 1, context.colours().text,
                text);
  const ButtonLook look{.label = tr("Show all")};
  ImGui::SetCursorScreenPos({middle - button_width(context.ui, look) / 2, at.y + 124});
  if (button(context.ui, "gallery.all", look)) chosen_ = nullptr;
  here(nullptr, text + tr(" Show all"), "all");
  ImGui::Dummy({0, 40});
}

}  // namespace netsplit
