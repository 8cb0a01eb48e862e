#include "web/views/scene/paint/chain_tags.h"

#include <algorithm>
#include <limits>

#include "icons.h"
#include "web/views/scene/paint/annotations.h"

namespace netsplit {
namespace {

using TagIs = ChainMark::Tag::Is;

ImU32 tag_ink(const Theme& theme, TagIs is) { return theme.tone(is == TagIs::cause ? Tone::bad : Tone::waiting); }

/// The nearest place that covers least. Of equal ones, that above the anchor wins.
Box tag_place(const Box& anchor, Point size, const Box& pane, std::span<const Box> taken) {
  constexpr Point kWays[] = {{0, -1}, {0, 1}, {1, -1}, {-1, -1}, {1, 1}, {-1, 1}, {1, 0}, {-1, 0}};
  constexpr float kCostOfGap = 6;
  Box best;
  float least = std::numeric_limits<float>::max();
  for (const float gap : {7.0f, 20.0f, 38.0f, 66.0f})
    for (const Point way : kWays) {
      const Point reach = (anchor.size() + size) * 0.5f + Point{gap, gap};
      const Box box = box_within(pane, anchor.centre() + Point{way.x * reach.x, way.y * reach.y}, size);
      const float cost = covered_area(box.grown(2), taken) + 4 * covered_area(box, {&anchor, 1}) + kCostOfGap * gap;
      if (cost < least) best = box;
      least = std::min(least, cost);
    }
  return best;
}

Point nearest_in(const Box& box, Point to) {
  return {std::clamp(to.x, box.min.x, box.max.x), std::clamp(to.y, box.min.y, box.max.y)};
}

}  // namespace

ImU32 chain_ink(const Theme& theme, const ChainMark& mark) { return tag_ink(theme, mark.tags.front().is); }

ImU32 chain_band_ink(const Theme& theme, const ChainMark& mark) { return faded(chain_ink(theme, mark), 0.22f); }

void paint_chain_frame(const Theme& theme, diagram::Canvas& canvas, TagIs is, const Box& box, float corner) {
  const float width = is == TagIs::cause ? 4.0f : is == TagIs::suspect ? 3.0f : 1.5f;
  canvas.box(box, {0, tag_ink(theme, is), width, is == TagIs::suspect, corner});
}

void keep_chain_line_clear(const Curve& line, std::vector<Box>& taken) {
  constexpr int kMostPieces = 40;
  const int pieces = std::clamp(static_cast<int>(distance(line.a, line.d) / kChainBandWidth), 1, kMostPieces);
  for (int i = 0; i <= pieces; ++i) {
    const Point at = line.at(static_cast<float>(i) / static_cast<float>(pieces));
    taken.push_back(Box{at, at}.grown(kChainBandWidth / 2));
  }
}

void paint_chain_tag(const Ui& ui, diagram::Canvas& canvas, const ChainMark::Tag& tag, const Box& anchor, float corner,
                     std::vector<Box>& taken) {
  constexpr float kIcon = 26;
  const Box& pane = canvas.room();
  const Theme& theme = ui.theme;
  const bool is_large = tag.is != TagIs::then && pane.size().x >= 500;
  const bool is_filled = tag.is == TagIs::cause;
  const diagram::Type type{is_filled ? theme.colours.background : theme.colours.text, is_large ? 14 : 12, true};
  const Point size{std::ceil(canvas.width_of(tag.text, type)) + kIcon + 8, is_large ? 26.0f : 22.0f};
  const Box box = tag_place(anchor, size, pane, taken);
  const ImU32 ink = tag_ink(theme, tag.is);
  const float radius = std::min({corner, anchor.size().x / 2, anchor.size().y / 2}) - 1;
  const Point inside = nearest_in(anchor.grown(-radius), box.centre());
  const Point foot = inside + unit(nearest_in(box, inside) - inside) * radius;
  const Point head = nearest_in(box, foot);
  canvas.line(foot, head, {ink, 2});
  taken.push_back(Box{foot, foot}.joined({head, head}).grown(1));
  if (is_filled)
    canvas.box(box, {ink});
  else
    paint_toned_box(canvas, box, Tone::waiting, Theme::kCorner);
  const char* icon = is_filled ? ICON_TARGET : tag.is == TagIs::suspect ? ICON_CIRCLE_HELP : ICON_CORNER_DOWN_RIGHT;
  canvas.icon({box.min.x + kIcon / 2 + 1, box.centre().y}, 16, type.colour, icon);
  canvas.text({box.min.x + kIcon, box.centre().y}, tag.text, type);
  ui.log.add("chain.tag." + tag.text, px(box.min), px(box.max));
  taken.push_back(box);
}

}  // namespace netsplit
