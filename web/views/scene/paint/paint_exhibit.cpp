#include <algorithm>
#include <cmath>
#include <numeric>

#include "web/base/text/scripts.h"
#include "web/views/scene/paint/showcase.h"

// An exhibit as a card: its title, its rows with their bars, the marks across those, and its note.
namespace netsplit {
namespace {

constexpr float kLeastAxis = ExhibitCard::kLeastAxis;
constexpr float kPillMargin = ExhibitCard::kPillMargin;

/// Where the columns of a card begin, and how wide they are.
struct CardColumns {
  std::vector<float> lefts;
  std::vector<float> widths;
  float axis_left = 0;
  float axis_right = 0;

  explicit CardColumns(const ExhibitCard& card) : widths(card.widths) {
    if (widths.empty()) return;
    const bool axis = card.exhibit.has_axis();
    const float left = card.box.min.x + card.padding() + kPillMargin;
    const float room = card.box.size().x - 2 * (card.padding() + kPillMargin);
    const auto gaps = static_cast<float>(widths.size() - (axis ? 0 : 1));
    const auto spare = [&] { return room - std::accumulate(widths.begin(), widths.end(), axis ? kLeastAxis : 0.0f); };
    const float least_gap = ExhibitCard::kLeastGap;
    // The widest column gives way first.
    for (int tries = 0; tries < 200 && spare() < least_gap * gaps; ++tries)
      *std::max_element(widths.begin(), widths.end()) -= 4;
    const float gap = std::floor(std::clamp(spare() / std::max(gaps, 1.0f), least_gap, axis ? 14.0f : 56.0f));
    float x = left;
    for (const float width : widths) {
      lefts.push_back(x);
      x += width + gap;
    }
    if (!axis) return;
    axis_left = lefts.back();
    lefts.back() = left + room - widths.back();
    axis_right = lefts.back() - gap;
  }

  float x(const Exhibit& exhibit, std::int64_t at) const {
    const auto along = static_cast<double>(std::clamp(at, exhibit.low, exhibit.high) - exhibit.low);
    return axis_left +
           (axis_right - axis_left) * static_cast<float>(along / static_cast<double>(exhibit.high - exhibit.low));
  }
};

ImU32 ink_of_tone(const Theme& theme, Tone tone, ImU32 plain) { return tone == Tone::plain ? plain : theme.tone(tone); }

/// Text that is a little too long is set smaller rather than cut.
void paint_fitted(const Ui& ui, ImDrawList& list, ImVec2 at, float width, ImU32 ink, std::string_view text) {
  constexpr float kSmallest = 0.85f;
  ImFont* font = ui.theme.fonts.regular12;
  const float scale = width / std::max(1.0f, text_width(font, text));
  const float size = font->FontSize * font->Scale;
  if (scale < 1 && scale >= kSmallest && is_ascii(text))
    list.AddText(font, size * scale, {at.x, at.y + size * (1 - scale) / 2}, ink, text.data(),
                 text.data() + text.size());
  else if (draw_text_cut(list, font, at, width, ink, text))
    ui.log.add("exhibit.cut." + std::string(text), at, {at.x + width, at.y + size});
}

/// A cell with a tone lies on a pill. Trouble also has an outline, so that colour is not the only sign.
void paint_exhibit_cell(const Ui& ui, ImDrawList& list, const Exhibit::Text& cell, float x, float most,
                        const Box& row) {
  if (cell.text.empty()) return;
  const Theme& theme = ui.theme;
  if (cell.tone != Tone::plain) {
    const float width = std::min(most, text_width(theme.fonts.regular12, cell.text));
    const float inset = row.size().y > 16 ? 2.0f : 0.5f;
    const ImVec2 min{x - kPillMargin, std::floor(row.min.y + inset)};
    const ImVec2 max{std::round(x + width + kPillMargin), std::floor(row.max.y - inset)};
    list.AddRectFilled(min, max, theme.tone_soft(cell.tone), 4);
    if (cell.tone == Tone::bad) list.AddRect(min, max, theme.tone(cell.tone), 4);
  }
  paint_fitted(ui, list, {x, theme.snap(row.centre().y - 7.5f)}, most,
               ink_of_tone(theme, cell.tone, theme.colours.text), cell.text);
}

void paint_exhibit_row(const Ui& ui, ImDrawList& list, const Exhibit& exhibit, const Exhibit::Row& row,
                       const CardColumns& columns, const Box& box) {
  const Theme& theme = ui.theme;
  if (exhibit.transcript && row.cells.size() == 2) {
    // An answer takes only the room that it needs, because few are long.
    const float right = box.max.x - (columns.lefts[0] - box.min.x);
    const float answer = std::min(std::ceil(text_width(theme.fonts.regular12, row.cells[1].text)), box.size().x / 2);
    paint_exhibit_cell(ui, list, row.cells[0], columns.lefts[0], right - answer - columns.lefts[0] - 8, box);
    return paint_exhibit_cell(ui, list, row.cells[1], right - answer, answer, box);
  }
  for (std::size_t i = 0; i < row.cells.size(); ++i)
    paint_exhibit_cell(ui, list, row.cells[i], columns.lefts[i], columns.widths[i], box);
  if (!exhibit.has_axis()) return;
  const float middle = std::floor(box.centre().y);
  list.AddRectFilled({columns.axis_left, middle}, {columns.axis_right, middle + 1}, theme.colours.hairline);
  if (!row.bar) return;
  const float half = std::round(box.size().y * 0.25f);
  const float from = std::min(columns.x(exhibit, row.bar->from), columns.axis_right - 2);
  const float to = std::max(columns.x(exhibit, row.bar->to), from + 2);
  const ImU32 hue = theme.tone(row.bar->tone);
  list.AddRectFilled({from, middle - half}, {to, middle + half}, faded(hue, row.bar->tone == Tone::bad ? 0.25f : 0.62f),
                     2);
  if (row.bar->tone == Tone::bad) list.AddRect({from, middle - half}, {to, middle + half}, hue, 2);
}

/// A mark with a tone is dashed, so that colour is not the only sign.
void paint_axis_mark(const Theme& theme, ImDrawList& list, Tone tone, float x, float top, float bottom) {
  const float dash = tone == Tone::plain ? bottom - top : 4;
  for (float y = top; y < bottom; y += dash + 2)
    list.AddRectFilled({x - 1, y}, {x + 1, std::min(y + dash, bottom)}, ink_of_tone(theme, tone, theme.colours.text));
}

/// The labels of the marks stand at the right of the title, as far as they fit.
void paint_exhibit_marks(const Theme& theme, ImDrawList& list, const ExhibitCard& card, const CardColumns& columns,
                         Point title_end) {
  float right = card.box.max.x - card.padding() - kPillMargin;
  const std::size_t rows = std::min(card.rows, card.exhibit.rows.size());
  for (const Exhibit::Mark& mark : card.exhibit.marks) {
    paint_axis_mark(theme, list, mark.tone, std::round(columns.x(card.exhibit, mark.at)), card.row(0).min.y,
                    card.row(rows).min.y);
    const float left = std::round(right - text_width(theme.fonts.regular12, mark.label));
    if (mark.label.empty() || left - 12 < title_end.x) continue;
    draw_text(list, theme.fonts.regular12, {left, title_end.y}, ink_of_tone(theme, mark.tone, theme.colours.muted),
              mark.label);
    paint_axis_mark(theme, list, mark.tone, left - 5, title_end.y + 3, title_end.y + 13);
    right = left - 14;
  }
}

void paint_exhibit_note(const Ui& ui, ImDrawList& list, const ExhibitCard& card, float left, float width) {
  const Theme& theme = ui.theme;
  const std::string_view text = card.exhibit.note.text;
  const std::vector<std::string_view> lines = wrapped_lines(theme.fonts.regular12, width, text);
  const std::size_t shown = std::min(lines.size(), card.note_lines);
  float y = card.box.max.y - card.padding() - ExhibitCard::kTextLine * static_cast<float>(shown);
  for (std::size_t i = 0; i < shown; ++i, y += ExhibitCard::kTextLine) {
    const std::string_view rest = text.substr(static_cast<std::size_t>(lines[i].data() - text.data()));
    paint_fitted(ui, list, {left, y}, width, ink_of_tone(theme, card.exhibit.note.tone, theme.colours.muted),
                 i + 1 < shown ? lines[i] : rest);
  }
}

}  // namespace

void paint_exhibit(const StageContext& context, ImDrawList& list, const ExhibitCard& card) {
  const Ui& ui = context.ui;
  const Theme& theme = ui.theme;
  const Exhibit& exhibit = card.exhibit;
  list.AddRectFilled(px(card.box.min), px(card.box.max), theme.colours.surface, Theme::kCorner);
  list.AddRect(px(card.box.min), px(card.box.max), theme.colours.hairline, Theme::kCorner);
  const Point corner = card.box.min + Point{card.padding() + kPillMargin, card.pitch > 0 ? card.padding() : 2};
  const float width = card.box.size().x - 2 * (card.padding() + kPillMargin);
  draw_text_cut(list, theme.fonts.semibold12, px(corner), width, theme.colours.text, exhibit.title);
  const float title = std::round(text_width(theme.fonts.semibold12, exhibit.title));
  if (card.pitch == 0) {
    draw_text_cut(list, theme.fonts.regular12, px(corner + Point{title + 8, 0}), width - title - 8, theme.colours.text,
                  rows_in_words(exhibit, false));
    return;
  }
  const CardColumns columns(card);
  for (std::size_t i = 0; i < exhibit.columns.size(); ++i)
    paint_fitted(ui, list, {columns.lefts[i], theme.snap(card.row(0).centre().y - card.pitch - 7.5f)},
                 columns.widths[i], theme.colours.muted, exhibit.columns[i]);
  for (std::size_t i = 0; i < std::min(card.rows, exhibit.rows.size()); ++i)
    paint_exhibit_row(ui, list, exhibit, exhibit.rows[card.first() + i], columns, card.row(i));
  if (exhibit.has_axis()) paint_exhibit_marks(theme, list, card, columns, corner + Point{title, 0});
  paint_exhibit_note(ui, list, card, corner.x, width);
}

}  // namespace netsplit
