// Draws a card for each lesson, and the lesson to go on with.
#include <algorithm>
#include <cmath>

#include "core/scenario/teaching/listing.h"
#include "icons.h"
#include "web/base/words.h"
#include "web/model/gallery/gallery_list.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {
namespace {

constexpr float kLeastCard = 220;
constexpr float kRowHeight = 96;
constexpr float kRowPicture = 160;
constexpr float kWordsHeight = 80;  ///< of a card, below its picture

/// How far the reader is, or else how long it takes.
std::string status_of(const GalleryEntry& entry) {
  if (entry.downtime) return trf("Best: {} s", *entry.downtime);
  if (entry.finished()) return tr("Done");
  if (entry.begun()) return trf("Step {} of {}", entry.step + 1, entry.steps);
  return entry.has_lesson() ? trf("{} min", entry.minutes) : entry.summary;
}

}  // namespace

void Gallery::draw_lead(const PanelContext& context, const Recommendation& lead) {
  using namespace card_look;
  const GalleryEntry& entry = entries_[lead.entry];
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const ImVec2 max{min.x + room_, min.y + 56};
  const std::string words = entry.begun() ? trf("Step {} of {}", entry.step + 1, entry.steps) : tr("Begin");
  const ButtonLook look{
      .icon = ICON_PLAY, .label = words, .kind = shown_.list ? ButtonKind::primary : ButtonKind::plain};
  const float right = max.x - 10 - button_width(context.ui, look);
  const float left = min.x + kInset;
  out.AddRectFilled(min, max, p.hovered, kCorner);
  draw_text(out, context.fonts().semibold12, {left, min.y + 9}, p.accent, why_words(lead.why));
  draw_text_cut(out, context.fonts().semibold14, {left, min.y + 27}, right - left - 8, p.text, entry.title);
  ImGui::SetCursorScreenPos({right, (min.y + max.y - button_height(context.ui, look)) / 2});
  if (pressed(button(context.ui, "gallery.begin", look))) begin_lesson(context, entry);
  here(&entry, std::string(why_words(lead.why)) + ": ", "lead");
  go_on_below({min.x, max.y + 10});
}

void Gallery::draw_heading(const PanelContext& context, std::string_view title, std::string_view note) const {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const float height = draw_wrapped(&out, context.fonts().semibold17, {at.x, at.y + 20},
                                    room_ - text_width(context.fonts().regular14, note), context.colours().text, title);
  draw_text_right(out, context.fonts().regular14, {at.x + room_, at.y + 23}, context.colours().muted, note);
  card_look::go_on_below({at.x, at.y + height + 30});
}

void Gallery::draw_page_title(const PanelContext& context, std::string_view title, std::string_view about) const {
  ImVec2 at = ImGui::GetCursorScreenPos();
  ImDrawList* out = ImGui::GetWindowDrawList();
  at.y += 12;
  at.y += draw_wrapped(out, context.fonts().semibold22, at, room_, context.colours().text, title);
  at.y += draw_wrapped(out, context.fonts().regular14, at, room_, context.colours().muted, about);
  card_look::go_on_below({at.x, at.y + 16});
}

/// A card has its picture above its words. Where only one fits, it is a row, and has it beside them.
void Gallery::draw_cards(const PanelContext& context, std::span<const std::size_t> entries) {
  using card_look::kGap;
  const int columns = std::clamp(static_cast<int>((room_ + kGap) / (kLeastCard + kGap)), 1, 4);
  const bool row = columns == 1;
  const float width = std::floor((room_ - kGap * static_cast<float>(columns - 1)) / static_cast<float>(columns));
  const ImVec2 size{width, row ? kRowHeight : std::round(width * 0.5f) + kWordsHeight};
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, row ? ImVec2(kGap, 10) : ImVec2(kGap, kGap));
  int column = 0;
  for (const std::size_t i : entries) {
    if (column != 0) ImGui::SameLine();
    draw_card(context, entries_[i], size, row);
    column = (column + 1) % columns;
  }
  ImGui::PopStyleVar();
}

void Gallery::draw_card(const PanelContext& context, const GalleryEntry& entry, ImVec2 size, bool row) {
  using namespace card_look;
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const ImVec2 max{min.x + size.x, min.y + size.y};
  const std::string id = "gallery." + entry.name;
  const bool chosen = pressed(ImGui::InvisibleButton(id.c_str(), size));
  here(&entry, {}, entry.name);
  if (chosen && is_in_course(entry.name))
    begin_lesson(context, entry);
  else if (chosen && entry.error.empty())
    context.ask(request::Open{entry.name});
  context.ui.log.add(id, min, max);
  if (!ImGui::IsItemVisible()) return;
  const bool hovered = ImGui::IsItemHovered();
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  out.AddRectFilled(min, max, p.raised, kCorner);
  const ImVec2 foot =
      row ? ImVec2{min.x + std::min(kRowPicture, size.x * 0.45f), max.y} : ImVec2{max.x, max.y - kWordsHeight};
  out.AddRectFilled(min, foot, p.background, kCorner, row ? ImDrawFlags_RoundCornersLeft : ImDrawFlags_RoundCornersTop);
  wish(entry, min, foot);
  draw_lines(context.fonts().regular12, {min.x + 10, min.y + 10}, {foot.x - min.x - 20, foot.y - min.y - 12},
             context.ui.theme.tone(Tone::bad), entry.error, 16);
  const ImVec2 at = row ? ImVec2{foot.x + 12, min.y + 9} : ImVec2{min.x + kInset, foot.y + 11};
  const float room = max.x - at.x - 10;
  draw_lines(context.fonts().semibold14, at, {room, (row ? 3.0f : 2.0f) * kLine}, p.text, entry.title, kLine);
  const ImU32 ink = entry.finished() || entry.downtime ? context.ui.theme.tone(Tone::good)
                    : entry.begun()                    ? p.accent
                                                       : p.muted;
  draw_text_cut(out, context.fonts().regular12, {at.x, max.y - 25}, room, ink, status_of(entry));
  const bool is_next = tour_ && tour_->why != Recommendation::Why::start && &entries_[tour_->entry] == &entry;
  out.AddRect(min, max, hovered || is_next ? p.accent : p.hairline, kCorner, 0, hovered || is_next ? 1.5f : 1.0f);
  focus_ring(context.ui, min, max, kCorner);
  tooltip(context.ui, entry.summary);
}

}  // namespace netsplit
