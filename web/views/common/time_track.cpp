#include "web/views/common/time_track.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "icons.h"
#include "web/base/time_axis.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

constexpr double kWheelStep = 0.8;
constexpr double kButtonStep = 0.5;

}  // namespace

Duration whole_span(const PanelContext& context) {
  const Time furthest = std::max(context.timeline.furthest(), context.world().now());
  return scrubber_span(furthest, Time{}, context.scenario.until);
}

void steer(TimeWindow& window, const TimeTrack& track, bool plain) {
  const ImGuiIO& io = ImGui::GetIO();
  const Time here = track.at(io.MousePos.x);
  const double length = static_cast<double>(window.span().count());
  if (io.MouseWheel != 0 && (plain || io.KeyCtrl) && !io.KeyShift)
    window.zoom(here, std::pow(kWheelStep, static_cast<double>(io.MouseWheel)));
  const float sideways = io.KeyShift ? io.MouseWheel + io.MouseWheelH : io.MouseWheelH;
  if (sideways != 0) window.move(Duration{static_cast<std::int64_t>(-sideways * length / 10)});
}

void draw_time_ruler(const PanelContext& context, TimeWindow& window, const TimeTrack& track, float y) {
  const float width = std::max(1.0f, track.right - track.left);
  ImGui::SetCursorScreenPos({track.left, y});
  ImGui::InvisibleButton("ruler", {width, kRuler});
  if (ImGui::IsItemHovered()) {
    steer(window, track, true);
    if (ImGui::IsMouseDoubleClicked(0)) window.fit();
    if (!window.fitted()) ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
  }
  if (ImGui::IsItemActive() && ImGui::GetIO().MouseDelta.x != 0)
    window.move(track.at(0) - track.at(ImGui::GetIO().MouseDelta.x));
  tooltip(context.ui,
          window.fitted() ? tr("Scroll here to zoom") : tr("Drag to move, double-click to show everything"));
  context.ui.log.add("time.ruler", {track.left, y}, {track.right, y + kRuler});
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const Duration step = tick_step(window.span(), std::max(2, static_cast<int>(width / 110)));
  for (Time t = step * ((window.from() + step - Duration{1}) / step); t <= window.to(); t += step) {
    const float x = context.ui.theme.snap(track.x(t));
    out.AddRectFilled({x, y + kRuler - 4}, {x + context.ui.theme.hairline(), y + kRuler}, context.colours().faint);
    const std::string label = tick_label(t, step);
    const float wide = text_width(context.fonts().regular12, label);
    const float left = std::clamp(x - wide / 2, track.left, std::max(track.left, track.right - wide));
    draw_text(out, context.fonts().regular12, {std::round(left), y + 2}, context.colours().muted, label);
  }
}

float draw_zoom_tools(const PanelContext& context, TimeWindow& window, std::string_view id, float right, float y) {
  struct Tool {
    const char* icon;
    const char* name;
    const char* tip;
    double factor;
  };
  constexpr std::array<Tool, 3> kTools{Tool{ICON_MOVE, "fit", later("Show the whole run"), 0},
                                       Tool{ICON_ZOOM_IN, "in", later("Zoom in (Ctrl and scroll)"), kButtonStep},
                                       Tool{ICON_ZOOM_OUT, "out", later("Zoom out"), 1 / kButtonStep}};
  float x = right;
  for (const Tool& tool : kTools) {
    const ButtonLook look{.icon = tool.icon,
                          .tip = tr(tool.tip),
                          .kind = ButtonKind::quiet,
                          .enabled = tool.factor == kButtonStep || !window.fitted(),
                          .height = 28};
    x -= button_width(context.ui, look);
    ImGui::SetCursorScreenPos({x, y});
    if (!button(context.ui, fmt::format("{}.{}", id, tool.name), look)) continue;
    if (tool.factor == 0)
      window.fit();
    else
      window.zoom(std::clamp(context.world().now(), window.from(), window.to()), tool.factor);
  }
  return x;
}

}  // namespace netsplit
