#include <algorithm>
#include <string>

#include "web/base/format.h"
#include "web/model/nodes/gauges.h"
#include "web/views/scene/paint/paint.h"

// Paints the gauges beside a disc: its waiting work, and its clock if that is wrong.
namespace netsplit {
namespace {

constexpr float kTagRoom = 18;  ///< discs from this radius on have room for a number beside the dial

/// The clock at the disc's upper left: a dial and, if there is room, a tag with the clock's error.
struct ClockShape {
  Point centre;  ///< of the dial
  float radius = 0;
  std::string text;
  Box box;
};

ClockShape shape_of_clock(const Picture& p, const Station& station, const Gauges& g) {
  ClockShape c;
  c.radius = std::clamp(station.radius * 0.4f, 4.5f, 9.0f);
  c.centre = station.centre + Point{-0.75f, -0.72f} * station.radius;
  c.box = Box{c.centre, c.centre}.grown(c.radius + 1.5f);
  if (station.radius < kTagRoom) return c;
  c.text = (g.clock_error > Duration{} ? "+" : "") + short_duration(g.clock_error);
  c.box.min.x -= text_width(p.fonts().regular12, c.text) + 7 + (g.clock_ppm == 0 ? 0.0f : 9.0f);
  return c;
}

/// A small triangle: the clock gains or loses.
void paint_drift(ImDrawList& list, Point at, bool gains, ImU32 colour) {
  const float tip = gains ? -3.5f : 3.5f;
  // ImGui anti-aliases edges correctly in only one winding order.
  const ImVec2 left{at.x - 3.2f, at.y - tip * 0.8f};
  const ImVec2 right{at.x + 3.2f, at.y - tip * 0.8f};
  list.AddTriangleFilled({at.x, at.y + tip}, gains ? right : left, gains ? left : right, colour);
}

/// The hand turns with the clock's error: a twelfth of a turn for each power of ten from a millisecond on.
void paint_clock(const Picture& p, ImDrawList& list, const Station& station, const Gauges& g) {
  const ClockShape c = shape_of_clock(p, station, g);
  const ImU32 colour = p.theme().tone(Tone::waiting);
  const ImU32 fill = mixed(p.colours().node_fill, colour, 0.15f);
  if (!c.text.empty()) {
    const float corner = c.box.size().y / 2;
    list.AddRectFilled(px(c.box.min - Point{1.5f, 1.5f}), px(c.box.max + Point{1.5f, 1.5f}), p.colours().background,
                       corner + 1.5f);
    list.AddRectFilled(px(c.box.min), px(c.box.max), fill, corner);
    list.AddRect(px(c.box.min), px(c.box.max), faded(colour, 0.55f), corner);
    draw_text(list, p.fonts().regular12, px(c.box.min + Point{6, corner - 8}), colour, c.text);
    if (g.clock_ppm != 0) paint_drift(list, {c.centre.x - c.radius - 6, c.centre.y}, g.clock_ppm > 0, colour);
  } else {
    list.AddCircleFilled(px(c.centre), c.radius + 1.5f, p.colours().background);
    list.AddCircleFilled(px(c.centre), c.radius, fill);
  }
  const double milliseconds = std::abs(static_cast<double>(g.clock_error.count())) / 1e6;
  const float turn =
      static_cast<float>(std::log10(1 + milliseconds)) / 12 * (g.clock_error < Duration{} ? -1.0f : 1.0f);
  list.AddCircle(px(c.centre), c.radius, colour, 0, 1.3f);
  const Point hand = on_circle(c.centre, c.radius * 0.78f, (turn - 0.25f) * 6.2831853f);
  list.AddLine(px(c.centre), px(c.centre - Point{0, c.radius * 0.6f}), p.colours().muted, 1.2f);
  list.AddLine(px(c.centre), px(hand), colour, 1.8f);
}

/// Calls `visit` with each node that has gauges, and with their readings.
template <class Visit>
void for_each_gauge(const Picture& p, Visit visit) {
  for (std::size_t i = 0; i < p.frame.stations.size(); ++i)
    if (has_gauges(p, node_id(i))) visit(node_id(i), p.frame.stations[i], gauges_of(p.world(), node_id(i)));
}

}  // namespace

bool has_gauges(const Picture& p, NodeId id) {
  constexpr float kLeast = 6;
  if (p.lesson && (!p.context.picture->gauges || p.dims(id))) return false;
  const Station& station = p.frame.stations[index_of(id)];
  return station.radius >= kLeast && p.pane.grown(station.radius * 3).contains(station.centre) &&
         !is_off(p.world().state(id));
}

void paint_gauges(const Picture& p, ImDrawList& list) {
  for_each_gauge(p, [&](NodeId id, const Station& station, const Gauges& g) {
    paint_answers(p, list, id);
    if (g.clock_matters()) paint_clock(p, list, station, g);
    paint_pile(p, list, id);
  });
}

void add_gauges(const Picture& p, std::vector<Box>& taken) {
  for_each_gauge(p, [&](NodeId id, const Station& station, const Gauges& g) {
    if (g.clock_matters()) taken.push_back(shape_of_clock(p, station, g).box);
    if (const auto pile = box_of_pile(p, id)) taken.push_back(*pile);
  });
}

}  // namespace netsplit
