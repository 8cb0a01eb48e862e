#include <algorithm>
#include <string>

#include "icons.h"
#include "web/base/format.h"
#include "web/model/run/story.h"
#include "web/views/scene/layout/labels.h"
#include "web/views/scene/paint/paint.h"

// Paints the glyphs and badges on the discs, the areas behind them and the cuts between them.
namespace netsplit {
namespace {

/// An icon of any size, centred; the icon fonts are scaled, which is sharp enough between 10 and 60 pixels.
void paint_icon(const Picture& p, ImDrawList& list, Point centre, float size, ImU32 colour, const char* icon) {
  ImFont* font = size > 26 ? p.fonts().icon44 : size > 18 ? p.fonts().icon22 : p.fonts().icon16;
  const ImVec2 extent = font->CalcTextSizeA(size, 1e6f, 0, icon);
  list.AddText(font, size, {centre.x - extent.x / 2, centre.y - size / 2}, colour, icon);
}

/// A small round mark on the edge of the disc.
void paint_badge(const Picture& p, ImDrawList& list, Point centre, Tone tone, const char* icon) {
  const float r = std::clamp(p.frame.disc * 0.4f, 7.0f, 10.0f);
  list.AddCircleFilled(px(centre), r + 1.5f, p.colours().background);
  list.AddCircleFilled(px(centre), r, mixed(p.colours().node_fill, p.theme().tone(tone), 0.2f));
  paint_icon(p, list, centre, r * 1.45f, p.theme().tone(tone), icon);
}

Point on_edge(const Picture& p, Point centre, float x, float y) {
  return centre + Point{x, y} * (p.frame.disc * 0.98f);
}

void paint_node(const Picture& p, ImDrawList& list, NodeId id) {
  const Point centre = p.frame.stations[index_of(id)].centre;
  const float r = p.frame.stations[index_of(id)].radius;
  const Palette& c = p.colours();
  const NodeLook look = look_of(p, id);
  if (p.selected(id)) list.AddCircle(px(centre), r + 6, c.accent, 0, 1.8f);
  if (p.context.pointed == id) {
    list.AddCircle(px(centre), r + 12, faded(look.identity, 0.8f), 0, 6);
    p.context.ui.log.add("stage.pointed." + p.world().host(id).name, px(centre - Point{r, r}),
                         px(centre + Point{r, r}));
  }
  if (r < 7) return;
  ImU32 colour = look.tone == Tone::plain ? c.text : p.theme().tone(look.tone);
  colour = faded(look.identity && !look.down ? look.identity : colour, look.opacity);
  if (look.slow) colour = faded(colour, 0.6f);
  if (look.down) colour = faded(colour, 0.85f);
  paint_icon(p, list, centre, std::clamp(r * 0.98f, 8.0f, 44.0f), colour, look.glyph);
  if (r < 13) return;
  const World& world = p.world();
  if (look.broke_a_claim) paint_badge(p, list, on_edge(p, centre, 0.72f, -0.72f), Tone::bad, ICON_TRIANGLE_ALERT);
  if (look.slow) paint_badge(p, list, on_edge(p, centre, 0.72f, 0.72f), Tone::waiting, ICON_SNAIL);
  if (look.down) return;
  if (world.syncing(id)) paint_badge(p, list, on_edge(p, centre, -0.72f, 0.72f), Tone::plain, ICON_HARD_DRIVE);
}

void paint_sidecar_of(const Picture& p, ImDrawList& list, NodeId id) {
  const Station& station = p.frame.stations[index_of(id)];
  if (!p.captions || !p.captions->of(id).has_sidecar || !station.seen() || station.radius < 7) return;
  const float size = std::clamp(station.radius * 0.75f, 10.0f, 22.0f);
  const Point at = station.centre - Point{station.radius + size * 0.2f, 0};
  paint_sidecar(p, list, at, size);
  const Box box = Box{at, at}.grown(size / 2);
  p.context.ui.log.add("stage.sidecar." + p.world().host(id).name, px(box.min), px(box.max));
}

}  // namespace

void paint_sidecar(const Picture& p, ImDrawList& list, Point centre, float size) {
  const Box box = Box{centre, centre}.grown(size / 2);
  list.AddRectFilled(px(box.min), px(box.max), mixed(p.colours().node_fill, p.colours().accent, 0.2f), 3);
  list.AddRect(px(box.min), px(box.max), p.colours().accent, 3);
  paint_icon(p, list, centre, size * 0.7f, p.colours().accent, ICON_SHUFFLE);
}

void paint_dashed(ImDrawList& list, Point a, Point b, ImU32 colour, float width, float dash) {
  const Point way = b - a;
  const float far = length(way);
  const Point direction = unit(way);
  for (float at = 0; at < far; at += 2 * dash)
    list.AddLine(px(a + direction * at), px(a + direction * std::min(far, at + dash)), colour, width);
}

float area_corner(const Picture& p, const LayoutArea& area) {
  return std::min((area.rack ? 10.0f : area.zone ? 18.0f : 30.0f) * p.camera.zoom(), 36.0f);
}

void paint_areas(const Picture& p, ImDrawList& list) {
  const Palette& c = p.colours();
  for (const LayoutArea& area : p.layout.areas) {
    const Point min = p.camera.to_screen(area.box.min);
    const Point max = p.camera.to_screen(area.box.max);
    const float corner = area_corner(p, area);
    list.AddRectFilled(px(min), px(max), area.zone ? c.zone_fill : c.region_fill, corner);
    list.AddRect(px(min), px(max), area.zone ? faded(c.region_line, 0.6f) : c.region_line, corner, 0,
                 p.theme().hairline());
  }
}

void paint_details(const Picture& p, ImDrawList& list) {
  for (std::size_t i = 0; i < p.frame.stations.size(); ++i) {
    const Station& station = p.frame.stations[i];
    if (station.seen() && p.pane.grown(p.frame.disc * 3).contains(station.centre)) paint_node(p, list, node_id(i));
  }
  for (std::size_t i = 0; i < p.frame.stations.size(); ++i) paint_sidecar_of(p, list, node_id(i));
}

void paint_cuts(const Picture& p, ImDrawList& list) {
  const ImU32 colour = p.theme().tone(Tone::bad);
  for (const CutView& cut : p.frame.cuts) {
    if (cut.line) {
      list.AddLine(px(cut.line->a), px(cut.line->b), faded(colour, 0.12f), 12);
      paint_dashed(list, cut.line->a, cut.line->b, colour, 2, 7);
    }
    for (NodeId n : cut.circled) {
      if (!p.frame.stations[index_of(n)].seen()) continue;
      const Point centre = p.frame.stations[index_of(n)].centre;
      const float r = p.frame.disc + 13;
      for (int i = 0; i < 16; ++i) {
        const float from = 6.2831853f * static_cast<float>(i) / 16;
        list.PathArcTo(px(centre), r, from, from + 0.22f);
        list.PathStroke(colour, 0, 2);
      }
    }
  }
}

void paint_reasons(const Picture& p, std::span<const Box> taken, ImDrawList& list) {
  // Drop reasons are shown once per receiver and reason, a few at a time, latest first.
  struct DropLabel {
    NodeId to;
    DropReason reason;
    float alpha;
  };
  const bool tiny = p.frame.disc < 9;  // A label then covers several nodes, so show one per reason.
  std::vector<DropLabel> drop_labels;
  std::vector<LabelWish> wishes;
  for (auto it = p.frame.falls.rbegin(); it != p.frame.falls.rend() && drop_labels.size() < 6; ++it) {
    const auto same = [&](const DropLabel& s) { return (tiny || s.to == it->to) && s.reason == it->reason; };
    if (std::any_of(drop_labels.begin(), drop_labels.end(), same)) continue;
    drop_labels.push_back({it->to, it->reason, 1 - it->age * it->age});
    const float width = text_width(p.fonts().regular12, explain(it->reason));
    wishes.push_back({it->curve.at(it->progress), 8, {width + 12, 20}, false, true});
  }
  const auto placed = place_labels(wishes, taken, p.pane);
  for (std::size_t i = 0; i < drop_labels.size(); ++i) {
    if (!placed[i]) continue;
    const Box box = placed[i]->box;
    list.AddRectFilled(px(box.min), px(box.max), faded(p.colours().raised, 0.92f * drop_labels[i].alpha), 4);
    draw_text(list, p.fonts().regular12, {box.min.x + 6, box.min.y + 2},
              faded(p.theme().tone(Tone::bad), drop_labels[i].alpha), explain(drop_labels[i].reason));
  }
}

}  // namespace netsplit
