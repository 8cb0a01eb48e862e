// Draws the pages that are lists of cards: the outages, a path, the reader's own scenarios, and what a search has found.
#include <algorithm>

#include "core/scenario/teaching/listing.h"
#include "icons.h"
#include "web/base/own_scenarios.h"
#include "web/base/words.h"
#include "web/model/gallery/gallery_list.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {

void Gallery::draw_outages(const PanelContext& context) {
  draw_page_title(context, tr("You are on call"),
                  tr("These outages really happened. Find the cause and end it, while the downtime grows."));
  ButtonLook call = look_of("on_call");
  call.kind = ButtonKind::primary;
  call.height = 44;
  draw_offer(context, "on_call", call);
  draw_heading(context, groups_.back().title, progress_words(groups_.back(), entries_));
  draw_cards(context, groups_.back().entries);
}

void Gallery::draw_list(const PanelContext& context) {
  const LessonList& list = *shown_.list;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  if (pressed(button(context.ui, "gallery.back", {.icon = ICON_CHEVRON_LEFT, .label = tr("Home")})))
    chosen_ = Destination{};
  here(nullptr, tr("Home"), "back");
  std::string about = progress_words(list);
  if (list.path)
    about = trf("{} {}, {} minutes.", tr(list.path->summary), about, list.minutes);
  else
    draw_manage(context, {at.x + room_, at.y});
  draw_page_title(context, list.title, about);
  if (list.path && lead_) draw_lead(context, *lead_);
  for (const GallerySection& section : found_) {
    if (found_.size() > 1) draw_heading(context, section.title);
    draw_cards(context, section.entries);
  }
}

void Gallery::draw_manage(const PanelContext& context, ImVec2 right) {
  const char* words = tr("Rename, save, remove");
  const ButtonLook look{.icon = ICON_FOLDER_OPEN,
                        .label = context.phone ? "" : words,
                        .tip = context.phone ? words : "",
                        .kind = ButtonKind::quiet};
  ImGui::SetCursorScreenPos({right.x - button_width(context.ui, look), right.y});
  if (pressed(button(context.ui, "gallery.manage", look))) context.ask(request::Browse{std::string(kOwnScenarios)});
  here(nullptr, words, "manage");
}

/// Lessons and the reader's own scenarios are cards, and all else is rows. The kind with the best match comes first.
void Gallery::draw_found(const PanelContext& context) {
  const GallerySection& found = found_.front();
  std::vector<std::size_t> cards;
  std::vector<std::size_t> rows;
  for (const std::size_t i : found.entries)
    (is_in_course(entries_[i].name) || entries_[i].topic == kOwnTopic ? cards : rows).push_back(i);
  const bool rows_first = !rows.empty() && rows.front() == found.entries.front();
  draw_heading(context, found.title);
  rows_first ? draw_rows(context, rows) : draw_cards(context, cards);
  if (cards.empty() || rows.empty()) return;
  draw_heading(context, rows_first ? tr("Lessons") : tr("Examples"));
  rows_first ? draw_cards(context, cards) : draw_rows(context, rows);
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
  if (button(context.ui, "gallery.all", look)) chosen_ = Destination{};
  here(nullptr, text + tr(" Show all"), "all");
  ImGui::Dummy({0, 40});
}

}  // namespace netsplit
