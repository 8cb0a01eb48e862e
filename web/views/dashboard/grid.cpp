// Lays out the panels, and draws what all kinds have: title, notes and tip.
#include <algorithm>
#include <cmath>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/dashboard/dashboard_view.h"
#include "web/views/dashboard/panel_painter.h"

namespace netsplit {
namespace {

using dashboard::Panel;

constexpr int kGridColumns = 24;
constexpr float kPanelGap = 20;
constexpr float kTitleHeight = 20;

bool is_figure(const Panel& panel) { return panel.kind == Panel::Kind::stat || panel.kind == Panel::Kind::gauge; }
bool has_time_axis(const Panel& panel) { return !is_figure(panel) && panel.kind != Panel::Kind::table; }

/// In a narrow view a panel takes more columns than it asks for.
int columns_of(const Panel& panel, float room) {
  const float least = is_figure(panel) ? 130 : 300;
  for (const int columns : {panel.width, 4, 6, 8, 12})
    if (columns >= panel.width && room * static_cast<float>(columns) / kGridColumns >= least)
      return std::min(columns, kGridColumns);
  return kGridColumns;
}

void draw_tip(const dashboard::PanelLook& look, std::string_view title) {
  constexpr std::size_t kMostLines = 16;
  const PanelContext& context = look.context;
  if (!begin_tooltip(context.ui)) return;
  const auto say = [&](ImU32 ink, std::string_view text) {
    paragraph(context.ui, context.fonts().regular12, ink, text);
  };
  const Time at = std::min(look.hovered.value_or(kForever), context.world().now());
  paragraph(context.ui, context.fonts().semibold12, context.colours().text,
            trf("{}, at {}", title, short_duration(at)));
  for (std::size_t i = 0; i < std::min(kMostLines, look.reading.curves.size()); ++i) {
    const dashboard::CurvePair& curve = look.reading.curves[i];
    // The unit of a heat map is that of its buckets, not of their counts.
    const Panel& unit = look.panel.kind == Panel::Kind::heat_map ? Panel{} : look.panel;
    std::string value = dashboard::value_words(unit, look.value(curve.seen));
    if (look.reading.compares)
      value = trf("{} (true {})", value, dashboard::value_words(unit, look.value(curve.truth)));
    say(context.colours().text, fmt::format("{}: {}", curve.name, value));
  }
  if (look.panel.kind == Panel::Kind::time_series && look.reading.curves.size() > 1)
    say(context.colours().muted, look.alone ? tr("Click the legend to see all curves again.")
                                            : tr("Click a name in the legend to see its curve alone."));
  for (const dashboard::PanelNote& note : look.reading.notes) say(context.colours().muted, note.text);
  if (!look.panel.targets.empty()) say(context.colours().muted, look.panel.targets.front().query.substr(0, 400));
  end_tooltip();
}

/// Returns the curve whose entry in the legend is under the pointer.
std::optional<std::size_t> draw_body(const dashboard::PanelLook& look, Rect body, bool answered) {
  const PanelContext& context = look.context;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  ImFont* font = context.fonts().regular12;
  const auto& notes = look.reading.notes;
  const auto ink = [&](Tone tone) {
    return tone == Tone::plain ? context.colours().muted : context.ui.theme.tone(tone);
  };
  if (look.reading.curves.empty() && (!look.reading.table || look.reading.table->rows.empty())) {
    out.AddRectFilled({body.min.x, body.min.y + 6}, body.max, context.colours().background, Theme::kCorner);
    ImVec2 at{body.min.x + 10, body.min.y + 14};
    for (const dashboard::PanelNote& note : notes)
      at.y += draw_wrapped(&out, font, at, body.width() - 20, ink(note.tone), note.text);
    if (answered && (notes.empty() || notes.front().tone == Tone::plain))
      draw_text(out, font, at, context.colours().muted, tr("No data"));
    return std::nullopt;
  }
  if (!notes.empty()) {
    const std::string more = notes.size() > 1 ? trf(", and {} more", notes.size() - 1) : "";
    draw_text_cut(out, font, body.min, body.width(), ink(notes.front().tone), notes.front().text + more);
    body.min.y += 16;
  }
  if (has_time_axis(look.panel)) return draw_over_time(look, body);
  PaneCanvas pane(context, body);
  is_figure(look.panel) ? paint_figures(pane.canvas, look.panel, look.reading)
                        : paint_table(pane.canvas, look.panel, look.reading);
  return std::nullopt;
}

std::optional<std::size_t> curve_named(const dashboard::PanelReading& reading, std::string_view name) {
  for (std::size_t i = 0; i < reading.curves.size(); ++i)
    if (!name.empty() && reading.curves[i].name == name) return i;
  return std::nullopt;
}

/// What a panel shows alone after this curve was chosen: its name, or nothing for all curves.
std::string shown_alone(const dashboard::PanelLook& look, std::size_t chosen) {
  const auto& curves = look.reading.curves;
  return curves.size() < 2 || chosen >= curves.size() || look.alone == chosen ? "" : std::string(curves[chosen].name);
}

}  // namespace

void DashboardView::draw_panel(const PanelContext& context, std::size_t number, Rect rect) {
  dashboard::LivePanel& live = dashboard_.panels()[number];
  const std::string id = fmt::format("dashboard.panel.{}", number);
  ImGui::SetCursorScreenPos(rect.min);
  // Also when it is out of sight, so that the keyboard can go there.
  const bool pressed = ImGui::InvisibleButton(id.c_str(), {rect.width(), rect.height()});
  live.visible = ImGui::IsRectVisible(rect.min, rect.max);
  if (!live.visible) return;
  context.ui.log.add(id, rect.min, rect.max);
  focus_ring(context.ui, rect.min, rect.max, 2);
  const ImGuiIO& io = ImGui::GetIO();
  const Rect body{{rect.min.x, rect.min.y + kTitleHeight}, rect.max};
  const TimeTrack track = dashboard::track_in(window_, body);
  const bool hovered = ImGui::IsItemHovered();
  const bool on_axis =
      has_time_axis(live.panel) && hovered && body.contains(io.MousePos) && io.MousePos.x >= track.left;
  if (on_axis) {
    next_hovered_ = track.moment(io.MousePos.x);
    steer(window_, track, false);
  }
  const dashboard::PanelReading reading = read_panel(dashboard_, live, context.world());
  const dashboard::PanelLook look{context, live.panel, reading, window_, hovered_, curve_named(reading, live.alone)};
  std::optional<std::size_t> pointed;
  draw_tip(look, live.title);
  // A window of its own clips the panel to its rectangle.
  ImGui::SetCursorScreenPos(rect.min);
  if (ImGui::BeginChild(("##" + id).c_str(), {rect.width() + 2, rect.height()}, ImGuiChildFlags_None,
                        ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoBackground | ImGuiWindowFlags_NoScrollbar)) {
    draw_text_cut(*ImGui::GetWindowDrawList(), live.typed ? context.fonts().mono14 : context.fonts().semibold14,
                  {rect.min.x, rect.min.y + 2}, rect.width(), context.colours().text, live.title);
    pointed = draw_body(look, body, live.seen && live.seen->until() >= 0);
  }
  ImGui::EndChild();
  if (hovered && pointed && reading.curves.size() > 1) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  if (!pressed) return;
  if (!ImGui::IsMouseReleased(0)) {
    // The keyboard goes through the curves one by one.
    if (live.panel.kind == Panel::Kind::time_series) live.alone = shown_alone(look, look.alone ? *look.alone + 1 : 0);
  } else if (io.MouseDragMaxDistanceSqr[0] < 36) {  // A touch that scrolled is no click.
    if (pointed)
      live.alone = shown_alone(look, *pointed);
    else if (on_axis)
      context.ask(request::Seek{*next_hovered_});
  }
}

void DashboardView::draw_grid(const PanelContext& context, std::size_t from, std::size_t to, float height) {
  const auto& panels = dashboard_.panels();
  const float room = std::max(60.0f, ImGui::GetContentRegionAvail().x - 2);
  for (std::size_t first = from, end = from; first < to; first = end) {
    const std::string& row = panels[first].panel.row;
    if (!row.empty() && (first == from || panels[first - 1].panel.row != row))
      heading(context.ui, dashboard_.interpolated(row));
    int used = 0;
    float tall = 0;
    for (; end < to && panels[end].panel.row == row; ++end) {
      const Panel& panel = panels[end].panel;
      if (used + columns_of(panel, room) > kGridColumns) break;
      used += columns_of(panel, room);
      tall = std::max(tall, panel.kind == Panel::Kind::stat ? 100 : panel.kind == Panel::Kind::gauge ? 130 : height);
    }
    const ImVec2 origin = ImGui::GetCursorScreenPos();
    const float column = (room + kPanelGap) / static_cast<float>(used > kGridColumns / 2 ? used : kGridColumns);
    float x = origin.x;
    for (std::size_t i = first; i < end; ++i) {
      const float width = column * static_cast<float>(columns_of(panels[i].panel, room));
      draw_panel(context, i, {{std::round(x), origin.y}, {std::round(x + width - kPanelGap), origin.y + tall}});
      x += width;
      if (to_panel_.empty() || to_panel_ != std::to_string(i + 1 - from)) continue;
      to_panel_.clear();
      const float top = origin.y - ImGui::GetWindowPos().y;
      if (top + ImGui::GetScrollY() + tall > ImGui::GetWindowHeight()) ImGui::SetScrollFromPosY(top, 0);
    }
    ImGui::SetCursorScreenPos(origin);
    ImGui::Dummy({room, tall + 4});
  }
}

}  // namespace netsplit
