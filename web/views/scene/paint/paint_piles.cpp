#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/scene/paint/paint.h"

// Paints each node's requests: pending ones as a pile of bricks, and the outcomes of finished ones as a ring. Each
// meaning has a shape as well as a colour: a retry is a split brick, and an abandoned request is a hollow one.
namespace netsplit {
namespace {

constexpr int kRows = 14;
constexpr int kMostBricks = 5 * kRows;
constexpr int kSingle = 10;         ///< up to this many requests get a brick each
constexpr float kLeastNumber = 14;  ///< discs from this radius on have room for a number
constexpr float kTurn = 6.2831853f;

/// Above kSingle the scale is logarithmic: twenty more bricks mean ten times as many requests.
int bricks_of(std::uint64_t requests) {
  if (requests <= kSingle) return static_cast<int>(requests);
  return std::min(kMostBricks, kSingle + static_cast<int>(20 * std::log10(static_cast<double>(requests) / kSingle)));
}

/// Most tasks that wait for the CPU are requests that the role has not seen yet, so they count too.
Pile pile_at(const Picture& p, NodeId id) {
  Pile pile = p.traffic.piles.of(id);
  pile.first += p.world().waiting(id);
  return pile;
}

/// Bricks to the right of the disc, stacked column by column from the bottom, with the request count above them.
struct PileShape {
  Pile pile;
  int bricks = 0;
  int rows = kRows;
  float width = 0;
  float height = 0;
  Point foot;
  std::string number;
  Box box;
};

PileShape shape_of(const Picture& p, NodeId id) {
  const Station& station = p.frame.stations[index_of(id)];
  const float r = station.radius;
  PileShape s;
  s.pile = pile_at(p, id);
  s.bricks = bricks_of(s.pile.size());
  // A lower pile leaves room for the meter of the node above.
  if (p.layout.has_meter_room[index_of(id)]) s.rows = kRows / 2;
  // Whole pixels: a brick is then two triangles and needs no smooth edge, and there are thousands of bricks in a storm.
  s.width = std::round(std::clamp(r * 0.34f, 3.0f, 8.0f));
  s.height = std::round(std::clamp(r * 0.2f, 2.0f, 5.0f));
  s.foot = {std::round(station.centre.x + r + (r < kLeastNumber ? 4.0f : 10.0f)),
            std::round(station.centre.y + r * 0.9f)};
  constexpr int kLeastRows = 4;
  constexpr float kNumberHeight = 16;
  const auto rows_in_sight = static_cast<int>((s.foot.y - p.pane.min.y - kNumberHeight) / s.height);
  if (rows_in_sight >= kLeastRows) s.rows = std::min(s.rows, rows_in_sight);
  const int columns = (s.bricks + s.rows - 1) / s.rows;
  const int rows = std::min(s.bricks, s.rows);
  s.box = {s.foot - Point{0, s.height * static_cast<float>(rows)},
           s.foot + Point{s.width * static_cast<float>(columns), 0}};
  if (s.pile.size() > kSingle && r >= kLeastNumber) {
    s.number = format_count(s.pile.size());
    s.box.min.y -= kNumberHeight;
    s.box.max.x = std::max(s.box.max.x, s.foot.x + text_width(p.fonts().mono12, s.number));
  }
  return s;
}

void paint_brick(const Picture& p, ImDrawList& list, Box box, Want want) {
  const float middle = (box.min.y + box.max.y) / 2;
  switch (want) {
    case Want::first: list.AddRectFilled(px(box.min), px(box.max), p.theme().tone(Tone::active)); break;
    case Want::again: {
      const float half = std::floor((box.max.x - box.min.x - 1) / 2);
      list.AddRectFilled(px(box.min), {box.min.x + half, box.max.y}, colour_of_again(p.theme()));
      list.AddRectFilled({box.max.x - half, box.min.y}, px(box.max), colour_of_again(p.theme()));
      break;
    }
    case Want::left:
      if (box.max.y - box.min.y < 3)
        list.AddLine({box.min.x, middle}, {box.max.x, middle}, p.colours().muted, 1);
      else
        list.AddRect(px(box.min + Point{0.5f, 0.5f}), px(box.max - Point{0.5f, 0.5f}), p.colours().muted, 1);
      break;
  }
}

}  // namespace

ImU32 colour_of_again(const Theme& theme) { return theme.colours.kinds[3]; }

std::optional<Box> box_of_pile(const Picture& p, NodeId id) {
  return pile_at(p, id).size() > 0 ? std::optional(shape_of(p, id).box) : std::nullopt;
}

void paint_pile(const Picture& p, ImDrawList& list, NodeId id) {
  if (pile_at(p, id).size() == 0) return;
  const PileShape s = shape_of(p, id);
  list.AddRectFilled(px(s.box.min - Point{1.5f, 1.5f}), px(s.box.max + Point{1.5f, 1.5f}),
                     faded(p.colours().background, 0.85f));
  const auto share = [&](std::uint64_t part) {
    return static_cast<int>(
        std::lround(static_cast<double>(s.bricks) * static_cast<double>(part) / static_cast<double>(s.pile.size())));
  };
  // Abandoned requests are at the bottom, because they came first.
  const int left = share(s.pile.left);
  const int again = share(s.pile.left + s.pile.again);
  for (int i = 0; i < s.bricks; ++i) {
    const Point low =
        s.foot + Point{s.width * static_cast<float>(i / s.rows), -s.height * static_cast<float>(i % s.rows)};
    const Box brick{{low.x, low.y - s.height + 1}, {low.x + s.width - 1, low.y}};
    paint_brick(p, list, brick, i < left ? Want::left : i < again ? Want::again : Want::first);
  }
  if (s.number.empty()) return;
  const bool wasted = s.pile.left * 2 > s.pile.size();
  draw_text(list, p.fonts().mono12, px(s.box.min), wasted ? p.theme().tone(Tone::bad) : p.colours().text, s.number);
}

/// The legend for the bricks, shown if there are unusual ones.
float paint_pile_legend(const Picture& p, ImDrawList& list, Point at) {
  const auto any = [&](std::uint64_t Pile::*part) {
    for (std::size_t i = 0; i < p.frame.stations.size(); ++i)
      if (p.traffic.piles.of(node_id(i)).*part > 0) return true;
    return false;
  };
  float x = at.x;
  const auto tell = [&](Want want, std::string_view words) {
    paint_brick(p, list, {{x, at.y - 3}, {x + 10, at.y + 3}}, want);
    draw_text(list, p.fonts().regular12, {x + 16, at.y - 8}, p.colours().muted, words);
    x += 32 + text_width(p.fonts().regular12, words);
  };
  if (any(&Pile::again)) tell(Want::again, tr("retried"));
  if (any(&Pile::left)) tell(Want::left, tr("abandoned by its caller"));
  return x - at.x;
}

namespace {

/// The middle of the ring around a node, in pixels from its centre.
float answer_ring(const Station& station) { return station.radius + ring_room(station.radius); }

bool is_all_served(const Picture& p, NodeId id) {
  const Answers& answers = p.traffic.answers.of(id);
  return answers.served > 0 && answers.served == answers.all() && !p.traffic.piles.of(id).toils_in_vain();
}

}  // namespace

/// In a healthy system, hundreds of nodes may have the same full ring, so each is drawn as a single mark.
void add_whole_rings(const Picture& p, Painter& painter) {
  constexpr float kStrokeOfRing = 1.6f;  // as the shader draws it
  for (std::size_t i = 0; i < p.frame.stations.size(); ++i) {
    const Station& station = p.frame.stations[i];
    if (!has_gauges(p, node_id(i)) || !is_all_served(p, node_id(i))) continue;
    painter.strokes.push_back({.a = station.centre,
                               .b = station.centre,
                               .width = 2 * answer_ring(station) + kStrokeOfRing,
                               .shape = StrokeMark::ring,
                               .colour = p.theme().tone(Tone::good)});
  }
}

/// Clockwise from the top: served requests as a solid line, refused ones as long dashes, failed ones as short dashes.
/// Requests that were served in vain are dotted and pale.
void paint_answers(const Picture& p, ImDrawList& list, NodeId id) {
  const Answers& answers = p.traffic.answers.of(id);
  if (answers.all() == 0 || is_all_served(p, id)) return;
  const Station& station = p.frame.stations[index_of(id)];
  // Whole pixels: ImGui draws such widths from an anti-aliased texture, with a third of the triangles.
  const float width = std::round(std::clamp(station.radius * 0.13f, 2.0f, 3.0f));
  const float radius = answer_ring(station);
  const float piece = std::sqrt(radius * 2);  // Segment length; within a quarter pixel of the ring.
  const bool in_vain = p.traffic.piles.of(id).toils_in_vain();
  struct Part {
    std::int64_t count;
    ImU32 colour;
    float dash;  ///< pixels; 0 for a solid line
  };
  const std::array<Part, 3> parts{
      {{answers.served, in_vain ? p.colours().muted : p.theme().tone(Tone::good), in_vain ? 1.5f : 0.0f},
       {answers.refused, p.theme().tone(Tone::waiting), 7},
       {answers.failed, p.theme().tone(Tone::bad), 4}}};
  float from = -kTurn / 4;
  for (const Part& part : parts) {
    const float to = from + kTurn * static_cast<float>(part.count) / static_cast<float>(answers.all());
    const float step = part.dash > 0 ? 2 * part.dash / radius : to - from;
    for (float at = from; part.count > 0 && at < to; at += step) {
      const float end = part.dash > 0 ? std::min(to, at + step * 0.62f) : to;
      list.PathArcTo(px(station.centre), radius, at, end, std::max(2, static_cast<int>((end - at) * radius / piece)));
      list.PathStroke(part.colour, 0, width);
    }
    from = to;
  }
}

}  // namespace netsplit
