// Panels that show values of one moment: stats, gauges and tables.
#include <algorithm>
#include <cmath>
#include <numeric>

#include "web/base/geometry.h"
#include "web/base/words.h"
#include "web/views/dashboard/panel_painter.h"

namespace netsplit::dashboard {
namespace {

Tone tone_of(const Panel& panel, double value) {
  using Level = promql::dashboards::Threshold::Level;
  Tone tone = Tone::plain;
  for (const auto& threshold : panel.thresholds)
    if (value >= threshold.from)
      tone = threshold.level == Level::good ? Tone::good : threshold.level == Level::bad ? Tone::bad : Tone::waiting;
  return tone;
}

void draw_centred(ImFont* font, Rect cell, float y, ImU32 ink, std::string_view text) {
  const float width = std::min(cell.width() - 4, text_width(font, text) + 1);
  draw_text_cut(*ImGui::GetWindowDrawList(), font, {std::round(cell.min.x + (cell.width() - width) / 2), std::round(y)},
                width, ink, text);
}

/// Half a ring that stands on `foot`. A notch marks the true value.
void draw_gauge(const PanelLook& look, ImVec2 foot, float radius, double value, double truth, ImU32 ink) {
  constexpr float kHalfTurn = 3.14159265f;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const double low = look.panel.min.value_or(0);
  const double high = look.panel.max.value_or(look.panel.unit == "percentunit" ? 1 : 100);
  const auto angle = [&](double v) {
    return kHalfTurn * (1 + static_cast<float>(high > low ? std::clamp((v - low) / (high - low), 0.0, 1.0) : 0));
  };
  out.PathArcTo(foot, radius, kHalfTurn, 2 * kHalfTurn, 32);
  out.PathStroke(look.context.colours().hairline, 0, 8);
  if (value > low) {
    out.PathArcTo(foot, radius, kHalfTurn, angle(value), 32);
    out.PathStroke(ink, 0, 8);
  }
  if (std::isnan(truth)) return;
  const Point inner = on_circle({foot.x, foot.y}, radius - 8, angle(truth));
  const Point outer = on_circle({foot.x, foot.y}, radius + 8, angle(truth));
  out.AddLine({inner.x, inner.y}, {outer.x, outer.y}, look.context.colours().text, 2);
}

void draw_figure(const PanelLook& look, const CurvePair& curve, Rect cell) {
  const PanelContext& context = look.context;
  const double value = look.value(curve.seen);
  const double truth = look.value(curve.truth);
  const Tone tone = tone_of(look.panel, value);
  const ImU32 ink = tone == Tone::plain ? context.colours().text : context.ui.theme.tone(tone);
  const bool named = look.reading.curves.size() > 1;
  const float below = (named ? 16.0f : 0.0f) + (look.reading.compares ? 16.0f : 0.0f);
  const float radius = std::min({cell.width() / 2 - 12, cell.height() - below - 14, 72.0f});
  const bool ring = look.panel.kind == Panel::Kind::gauge && radius >= 30;
  const float above = ring ? radius + 10 : 28;
  float y = cell.min.y + (cell.height() - above - below) / 2 + above;
  if (ring)
    draw_gauge(look, {(cell.min.x + cell.max.x) / 2, y - 2}, radius, value, truth,
               tone == Tone::plain ? context.colours().accent : ink);
  const bool small = ring && radius < 56;
  draw_centred(small ? context.fonts().semibold14 : context.fonts().semibold22, cell, y - (small ? 19 : 28), ink,
               value_words(look.panel, value));
  if (look.reading.compares) {
    draw_centred(context.fonts().regular12, cell, y, context.colours().text,
                 trf("true {}", value_words(look.panel, truth)));
    y += 16;
  }
  if (named) draw_centred(context.fonts().regular12, cell, y, context.colours().muted, curve.name);
}

}  // namespace

void draw_figures(const PanelLook& look, Rect body) {
  const std::size_t count = look.reading.curves.size();
  if (count == 0) return;
  const std::size_t columns = std::min(count, static_cast<std::size_t>(std::max(1.0f, body.width() / 104)));
  const std::size_t rows =
      std::min((count + columns - 1) / columns, static_cast<std::size_t>(std::max(1.0f, body.height() / 60)));
  const ImVec2 size{body.width() / static_cast<float>(columns), body.height() / static_cast<float>(rows)};
  for (std::size_t i = 0; i < std::min(count, rows * columns); ++i) {
    const ImVec2 min{body.min.x + size.x * static_cast<float>(i % columns),
                     body.min.y + size.y * static_cast<float>(i / columns)};
    draw_figure(look, look.reading.curves[i], {min, {min.x + size.x, min.y + size.y}});
  }
  if (count > rows * columns)
    draw_text_right(*ImGui::GetWindowDrawList(), look.context.fonts().regular12, {body.max.x, body.min.y},
                    look.context.colours().muted, fmt::format("+{}", count - rows * columns));
}

void draw_table(const PanelLook& look, Rect body) {
  constexpr float kRow = 18;
  const PanelData* table = look.reading.table;
  if (!table || table->rows.empty()) return;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  ImFont* font = look.context.fonts().regular12;
  const auto room = static_cast<std::size_t>(std::max(2.0f, body.height() / kRow - 1));
  const std::size_t shown = table->rows.size() <= room ? table->rows.size() : room - 1;
  std::vector<std::vector<std::string>> rows{table->columns};
  for (std::size_t row = 0; row < shown; ++row) rows.push_back(table_row(look.panel, look.reading, row));
  std::vector<float> widths(table->columns.size());
  for (const auto& row : rows)
    for (std::size_t i = 0; i < widths.size(); ++i) widths[i] = std::max(widths[i], text_width(font, row[i]) + 14);
  const float stretch = body.width() / std::accumulate(widths.begin(), widths.end(), 0.0f);
  float y = body.min.y;
  for (const auto& row : rows) {
    float x = body.min.x;
    for (std::size_t i = 0; i < widths.size(); ++i) {
      draw_text_cut(out, font, {std::round(x), y + 2}, widths[i] * stretch - 6,
                    &row == &rows.front() ? look.context.colours().muted : look.context.colours().text, row[i]);
      x += widths[i] * stretch;
    }
    y += kRow;
    out.AddRectFilled({body.min.x, y - 1}, {body.max.x, y}, look.context.colours().hairline);
  }
  if (shown < table->rows.size())
    draw_text(out, font, {body.min.x, y + 2}, look.context.colours().muted,
              trf("and {} more", table->rows.size() - shown));
}

}  // namespace netsplit::dashboard
