#include "web/views/scene/lesson/paint_queues.h"

#include <algorithm>
#include <cmath>
#include <string>

namespace netsplit {

void paint_queues(const StageContext& context, const LivePicture& picture, const Frame& frame, const Box& pane,
                  std::vector<Box>& taken) {
  constexpr std::int64_t kColumns = 5;
  constexpr float kCountHeight = 16;
  const Theme& theme = context.ui.theme;
  ImDrawList& list = *ImGui::GetWindowDrawList();
  for (const auto& [id, node] : picture.shown().nodes) {
    const Station& station = frame.stations[index_of(id)];
    if (node.queue.value_or(0) <= 0 || !station.seen()) continue;
    const float pitch = std::clamp(std::round(station.radius * 0.36f), 6.0f, 11.0f);
    const Point foot{std::round(station.centre.x - station.radius - 6), std::round(station.centre.y - 6)};
    // It grows up to the edge of the stage, or to the node above.
    float top = pane.min.y;
    for (const Station& other : frame.stations)
      if (other.seen() && other.centre.y < foot.y && std::abs(other.centre.x - station.centre.x) < 3 * station.radius)
        top = std::max(top, other.centre.y);
    const std::int64_t rows =
        std::clamp<std::int64_t>(std::llround((foot.y - top - kCountHeight) / pitch - 0.5f), 1, 20);
    Box pile{foot, foot};
    for (std::int64_t i = 0; i < std::min(*node.queue, rows * kColumns); ++i) {
      const std::int64_t row = i / kColumns;
      const Point max = foot - Point{static_cast<float>(i % kColumns), static_cast<float>(row)} * pitch;
      const Box item{max - Point{pitch - 2, pitch - 2}, max};
      list.AddRectFilled(px(item.min), px(item.max), theme.tone(Tone::waiting), 1.5f);
      pile = pile.joined(item);
    }
    pile.min.y -= kCountHeight;
    draw_text_right(list, theme.fonts.semibold12, {foot.x, pile.min.y}, theme.tone(Tone::waiting),
                    std::to_string(*node.queue));
    taken.push_back(pile);
    context.ui.log.add("stage.queue." + context.timeline.world().host(id).name, px(pile.min), px(pile.max));
  }
}

}  // namespace netsplit
