// Panels that have a time axis: time series and heat maps.
#include <algorithm>
#include <cmath>

#include "web/base/time_axis.h"
#include "web/base/words.h"
#include "web/views/dashboard/legend.h"

namespace netsplit::dashboard {
namespace {

constexpr float kValueGutter = 68;

struct Scale {
  double low = 0;
  double high = 1;
  double step = 1;
  Rect plot;
  float y(double value) const {
    return plot.max.y - plot.height() * static_cast<float>(std::clamp((value - low) / (high - low), 0.0, 1.0));
  }
};

using Rows = std::vector<std::vector<double>>;

/// The values to draw: of a stacked panel, the sums of the curves so far.
Rows drawn_values(const PanelLook& look, std::span<const double> CurvePair::*which) {
  Rows rows;
  std::vector<double> below;
  for (const CurvePair& curve : look.reading.curves) {
    const std::span<const double> values = look.shows(rows.size()) ? curve.*which : std::span<const double>();
    std::vector<double>& row = rows.emplace_back(values.begin(), values.end());
    if (!look.panel.stacked) continue;
    below.resize(std::max(below.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i)
      if (!std::isnan(row[i])) row[i] = below[i] += row[i];
  }
  return rows;
}

Scale scale_for(const Panel& panel, const Rows& seen, const Rows& truth, Rect plot) {
  constexpr double kLargest = 1e300;
  double low = 0;
  double high = 0;
  for (const Rows* rows : {&seen, &truth})
    for (const std::vector<double>& row : *rows)
      for (const double value : row) {
        if (value < low) low = value;
        if (value > high) high = value;
      }
  low = std::clamp(panel.min.value_or(low), -kLargest, kLargest);
  high = std::clamp(panel.max.value_or(high), -kLargest, kLargest);
  if (high - low <= std::abs(low) * 1e-9 + 1e-300) high = low + std::max(1.0, std::abs(low));
  const double wanted = (high - low) / std::max(1.0f, std::floor(plot.height() / 24));
  double step = std::pow(10.0, std::floor(std::log10(wanted)));
  step *= wanted <= step * 1.001 ? 1 : wanted <= step * 2.001 ? 2 : wanted <= step * 5.001 ? 5 : 10;
  return {std::floor(low / step + 1e-6) * step, std::ceil(high / step - 1e-6) * step, step, plot};
}

float x_of_step(const PanelLook& look, const TimeTrack& track, std::size_t step) {
  return track.x(ms(look.reading.first + look.reading.step * static_cast<Millis>(step)));
}

void draw_dashed(ImDrawList& out, std::span<const ImVec2> points, ImU32 ink, float dash) {
  float gone = 0;  // since the last dash began
  for (std::size_t i = 1; i < points.size(); ++i) {
    const ImVec2 from = points[i - 1];
    const ImVec2 way{points[i].x - from.x, points[i].y - from.y};
    const float length = std::hypot(way.x, way.y);
    const auto point = [&](float at) { return ImVec2{from.x + way.x * at / length, from.y + way.y * at / length}; };
    for (float at = 0; at < length - 0.01f;) {
      const float end = std::min(length, at + std::max(0.01f, (gone < dash ? dash : 2 * dash) - gone));
      if (gone < dash) out.AddLine(point(at), point(end), ink, 1.8f);
      gone += end - at;
      if (gone >= 2 * dash) gone = 0;
      at = end;
    }
  }
}

void draw_curve(const PanelLook& look, const TimeTrack& track, const Scale& scale, std::span<const double> values,
                ImU32 ink, bool dashed) {
  constexpr float kMostDashes = 200;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  float length = scale.plot.width();
  for (std::size_t i = 1; dashed && i < values.size(); ++i)
    if (!std::isnan(values[i] + values[i - 1])) length += std::abs(scale.y(values[i]) - scale.y(values[i - 1]));
  std::vector<ImVec2> points;
  for (std::size_t i = 0; i <= values.size(); ++i) {
    if (i < values.size() && !std::isnan(values[i])) {
      const ImVec2 at{x_of_step(look, track, i), scale.y(values[i])};
      const std::size_t n = points.size();
      const bool level = n >= 2 && std::abs(points[n - 2].y - at.y) < 0.2f && std::abs(points[n - 1].y - at.y) < 0.2f;
      (level ? points.back() : points.emplace_back()) = at;
      continue;
    }
    if (points.size() == 1)
      out.AddRectFilled({points[0].x - 1.5f, points[0].y - 1.5f}, {points[0].x + 1.5f, points[0].y + 1.5f}, ink);
    else if (dashed)
      draw_dashed(out, points, ink, std::max(4.0f, length / kMostDashes / 2));
    else
      out.AddPolyline(points.data(), static_cast<int>(points.size()), ink, 0, 1.5f);
    points.clear();
  }
}

/// The ground of a plot, and the times below it.
void draw_ground(const PanelLook& look, const TimeTrack& track, Rect plot) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  ImFont* font = look.context.fonts().regular12;
  out.AddRectFilled(plot.min, plot.max, look.context.colours().background);
  const Duration step = tick_step(look.window.span(), std::max(2, static_cast<int>(plot.width() / 80)));
  for (Time t = step * ((look.window.from() + step - Duration{1}) / step); t <= look.window.to(); t += step) {
    const float x = look.context.ui.theme.snap(track.x(t));
    out.AddRectFilled({x, plot.min.y}, {x + 1, plot.max.y}, look.context.colours().hairline);
    const std::string label = tick_label(t, step);
    const float wide = text_width(font, label);
    draw_text(out, font, {std::round(std::min(x - wide / 2, plot.max.x - wide)), plot.max.y + 2},
              look.context.colours().muted, label);
  }
}

void draw_cursors(const PanelLook& look, const TimeTrack& track, Rect plot) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  draw_fault_lines(look.context, track, plot.min.y, plot.max.y);
  draw_moment(look.context, track, plot.min.y, plot.max.y);
  if (!look.hovered) return;
  const float x = look.context.ui.theme.snap(track.x(*look.hovered));
  out.AddRectFilled({x, plot.min.y}, {x + 1, plot.max.y}, look.context.colours().accent);
}

}  // namespace

double PanelLook::value(std::span<const double> values) const {
  if (!hovered || *hovered >= context.world().now() || panel.kind == Panel::Kind::stat ||
      panel.kind == Panel::Kind::gauge)
    return shown_value(panel, values);
  const auto step = static_cast<std::size_t>(std::max<Millis>(0, *hovered / 1ms - reading.first) / reading.step);
  return step < values.size() ? values[step] : NAN;
}

TimeTrack track_in(const TimeWindow& window, Rect body) { return {window, body.min.x + kValueGutter, body.max.x}; }

std::optional<std::size_t> draw_time_series(const PanelLook& look, Rect body) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const TimeTrack track = track_in(look.window, body);
  const Legend legend(look, body.width(), body.height() > 170 ? 3 : body.height() > 110 ? 2 : 1);
  const float legend_top = body.max.y - legend.height();
  const Rect plot{{track.left, body.min.y + 6}, {track.right, legend_top - kTextRow - 2}};
  const std::optional<std::size_t> pointed = legend.draw({body.min.x, legend_top});
  if (plot.empty()) return pointed;
  const Rows seen = drawn_values(look, &CurvePair::seen);
  const Rows truth = drawn_values(look, &CurvePair::truth);
  const Scale scale = scale_for(look.panel, seen, truth, plot);
  draw_ground(look, track, plot);
  for (int i = 0; !seen.empty() && scale.low + scale.step * (i - 0.5) < scale.high; ++i) {
    const double value = scale.low + scale.step * i;
    const float y = std::round(scale.y(value));
    out.AddRectFilled({plot.min.x, y}, {plot.max.x, y + 1}, look.context.colours().hairline);
    draw_text_right(out, look.context.fonts().regular12, {plot.min.x - 6, y - 7}, look.context.colours().muted,
                    value_words(look.panel, value));
  }
  out.PushClipRect({plot.min.x, plot.min.y - 2}, {plot.max.x + 1, plot.max.y + 2}, true);
  draw_cursors(look, track, plot);
  for (std::size_t i = 0; i < seen.size(); ++i) {
    const ImU32 ink = look.context.ui.theme.kind_hue(i);
    draw_curve(look, track, scale, seen[i], ink, false);
    // The true curve has another shade, so that its dashes show where both curves coincide. Among several, the hue
    // must still tell whose it is.
    draw_curve(look, track, scale, truth[i],
               mixed(ink, look.context.colours().text, seen.size() > 1 && !look.alone ? 0.2f : 0.5f), true);
  }
  out.PopClipRect();
  return pointed;
}

void draw_heat_map(const PanelLook& look, Rect body) {
  constexpr std::size_t kMostRows = 40;
  constexpr std::size_t kStepsInACell = 3;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const TimeTrack track = track_in(look.window, body);
  const Rect plot{{track.left, body.min.y + 6}, {track.right, body.max.y - kTextRow}};
  if (plot.empty()) return;
  draw_ground(look, track, plot);
  const std::vector<CurvePair>& buckets = look.reading.curves;
  const std::size_t merged = buckets.size() / kMostRows + 1;
  Rows cells((buckets.size() + merged - 1) / merged);
  double most = 0;
  for (std::size_t bucket = 0; bucket < buckets.size(); ++bucket) {
    std::vector<double>& row = cells[bucket / merged];
    const std::span<const double> values = buckets[bucket].seen;
    row.resize(std::max(row.size(), values.size() / kStepsInACell + 1));
    for (std::size_t i = 0; i < values.size(); ++i)
      if (values[i] > 0) most = std::max(most, row[i / kStepsInACell] += values[i]);
  }
  const float height = plot.height() / static_cast<float>(std::max<std::size_t>(1, cells.size()));
  const auto labelled = static_cast<std::size_t>(std::ceil(kTextRow / height));
  for (std::size_t row = 0; row < cells.size(); ++row) {
    const float top = plot.max.y - height * static_cast<float>(row + 1);
    if (row % labelled == 0)
      draw_text_right(out, look.context.fonts().regular12, {plot.min.x - 6, std::round(top + height / 2 - 7)},
                      look.context.colours().muted, buckets[std::min(buckets.size(), (row + 1) * merged) - 1].name);
    for (std::size_t i = 0; i < cells[row].size(); ++i) {
      if (!(cells[row][i] > 0)) continue;
      const auto edge = [&](std::size_t cell) {
        return std::round(std::clamp(x_of_step(look, track, cell * kStepsInACell), plot.min.x, plot.max.x));
      };
      const float strength = 0.15f + 0.85f * static_cast<float>(std::sqrt(cells[row][i] / most));
      out.AddRectFilled({edge(i), std::round(top)}, {edge(i + 1), std::round(top + height)},
                        faded(look.context.colours().accent, strength));
    }
  }
  draw_cursors(look, track, plot);
}

}  // namespace netsplit::dashboard
