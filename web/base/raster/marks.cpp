#include "web/base/raster/marks.h"

#include <cmath>

// Each shape mirrors the shaders of the same name. Lengths are in device pixels.
namespace netsplit::raster {
namespace {

constexpr float kFullTurn = 6.2831853f;

/// Clamps to [0, 1] without a branch, which would be mispredicted at every edge.
[[gnu::always_inline]] inline float saturated(float x) { return (std::abs(x) - std::abs(x - 1) + 1) * 0.5f; }
/// The fraction of a pixel that a shape covers when its edge lies `inside` beyond the pixel's centre.
[[gnu::always_inline]] inline float cover(float inside) { return saturated(inside + 0.5f); }
float smoothstep(float x) {
  const float t = saturated(x);
  return t * t * (3 - 2 * t);
}
float fraction(float x) { return x - std::floor(x); }
bool is_seen(ImU32 colour) { return (colour & IM_COL32_A_MASK) != 0; }

[[gnu::always_inline]] inline void tint(ImU32& pixel, ImU32 colour, float share) {
  blend(pixel, colour,
        static_cast<std::uint32_t>(nearest(share * static_cast<float>(colour >> IM_COL32_A_SHIFT))) & 255);
}

/// Calls shader(pixel, local) inside these corners; `local` is along `direction` and across it, from `origin`.
template <class Shader>
void shade(const Surface& surface, const std::array<Point, 4>& corners, Point origin, Point direction, Shader shader) {
  surface.scan(corners, [&](int y, int first, int end) {
    const Point off = Point{static_cast<float>(first) + 0.5f, static_cast<float>(y) + 0.5f} - origin;
    Point local{dot(off, direction), cross(direction, off)};
    ImU32* row = surface.row(y);
    for (int x = first; x < end; ++x, local += Point{direction.x, -direction.y}) shader(row[x], local);
  });
}

/// Like shade(), for a box that extends `reach` from its centre.
template <class Shader>
void shade_box(const Surface& surface, Point centre, Point direction, Point reach, Shader shader) {
  const Point along = direction * reach.x;
  const Point across = right_of(direction) * reach.y;
  shade(surface, {centre - along - across, centre + along - across, centre + along + across, centre - along + across},
        centre, direction, shader);
}

/// Like shade(), for the ring between two circles.
template <class Shader>
void shade_ring(const Surface& surface, Point centre, float inner, float outer, Shader shader) {
  for (int y = surface.row_at(centre.y - outer), end = surface.row_at(centre.y + outer); y < end; ++y) {
    const float down = static_cast<float>(y) + 0.5f - centre.y;
    const auto half_chord = [&](float r) { return r > std::abs(down) ? std::sqrt(r * r - down * down) : 0; };
    const float near = half_chord(inner);
    const float far = half_chord(outer);
    ImU32* row = surface.row(y);
    for (const Point part : {Point{-far, -near}, Point{near, far}})
      for (int x = surface.column_at(centre.x + part.x), last = surface.column_at(centre.x + part.y); x < last; ++x)
        shader(row[x], Point{static_cast<float>(x) + 0.5f - centre.x, down});
  }
}

/// A circle's outline. If `dashes` is not 0, it has that many dashes, which cover the fraction `drawn` of it.
void paint_circle(const Surface& surface, Point centre, float radius, float width, ImU32 colour, float dashes = 0,
                  float drawn = 1) {
  shade_ring(surface, centre, radius - width / 2 - 0.5f, radius + width / 2 + 0.5f, [=](ImU32& pixel, Point p) {
    float share = cover(width / 2 - std::abs(length(p) - radius));
    if (dashes > 0) {
      const float from_middle = std::abs(fraction(std::atan2(std::abs(p.y), p.x) / kFullTurn * dashes) - 0.5f);
      share *= cover((drawn / 2 - from_middle) * kFullTurn * (radius + width / 2) / dashes);
    }
    tint(pixel, colour, share);
  });
}

Point direction_at(const Curve& curve, float t) {
  const float s = 1 - t;
  return unit((curve.b - curve.a) * (s * s) + (curve.c - curve.b) * (2 * s * t) + (curve.d - curve.c) * (t * t));
}

/// The opacity that the dashes and the gap leave at the fraction `share` of a line's length.
float dash_opacity(const LineMark& mark, float share, float scale) {
  const auto& [a, b, c, d] = mark.curve;
  const float gap = mark.gap > 0 ? smoothstep((std::abs(share - mark.gap_at) - mark.gap / 2) / 0.02f) : 1;
  if (mark.dash <= 0) return gap;
  const float whole = (distance(a, d) + distance(a, b) + distance(b, c) + distance(c, d)) / 2;
  const float from_middle = std::abs(fraction(share * whole / (2 * mark.dash)) * 2 - 0.5f);
  return gap * cover((0.5f - from_middle) * mark.dash * scale);
}

void paint_line(const Surface& surface, const LineMark& mark, float off_curve, float scale) {
  const std::uint32_t pieces = pieces_of(mark.curve, off_curve);
  const float step = 1 / static_cast<float>(pieces);
  const float half = mark.width / 2 * scale;
  const ImU32 colour = mark.colour;
  Point from = mark.curve.a * scale;
  Point from_side = right_of(direction_at(mark.curve, 0)) * (half + 0.5f);
  for (std::uint32_t piece = 0; piece < pieces; ++piece) {
    const float share = static_cast<float>(piece) * step;
    const Point to = mark.curve.at(share + step) * scale;
    const Point to_side = right_of(direction_at(mark.curve, share + step)) * (half + 0.5f);
    const std::array corners{from - from_side, to - to_side, to + to_side, from + from_side};
    if (mark.dash > 0 || mark.gap > 0)
      shade(surface, corners, from, unit(to - from), [&](ImU32& pixel, Point p) {
        tint(pixel, colour,
             cover(half - std::abs(p.y)) * dash_opacity(mark, share + step * p.x / distance(from, to), scale));
      });
    else
      shade(surface, corners, from, unit(to - from),
            [=](ImU32& pixel, Point p) { tint(pixel, colour, cover(half - std::abs(p.y))); });
    from = to;
    from_side = to_side;
  }
}

/// Signed distance to an arrow head whose tip is at (1, 0).
float outside_arrow(Point p) {
  constexpr Point kTip{1, 0};
  constexpr Point kTail{-0.85f, 0.8f};
  constexpr Point kNotch{-0.35f, 0};
  p.y = std::abs(p.y);
  const auto squared = [p](Point from, Point way) {
    const Point off = p - from - way * saturated(dot(p - from, way) * (1 / dot(way, way)));
    return dot(off, off);
  };
  const float d = std::sqrt(std::min(squared(kTip, kTail - kTip), squared(kTail, kNotch - kTail)));
  return cross(kTail - kTip, p - kTip) > 0 && cross(kNotch - kTail, p - kTail) > 0 ? -d : d;
}

void paint_packet(const Surface& surface, const PacketMark& mark, float scale) {
  const float half = mark.size / 2 * scale;
  const float reach = half + (is_seen(mark.halo) ? 7 * scale : 0.5f);
  const Point ahead = direction_at(mark.curve, mark.progress);
  const Point turn = on_circle({}, 1, mark.fall * 0.03f);
  const Point centre = (mark.curve.at(mark.progress) + Point{0, mark.fall}) * scale;
  shade_box(surface, centre, ahead * turn.x + right_of(ahead) * turn.y, {reach, reach}, [=](ImU32& pixel, Point p) {
    const float d = outside_arrow(p * (1 / half)) * half;
    const float kept = mark.shape > 1.5f   ? saturated(std::abs(p.x - 0.05f * half) - 0.7f)
                       : mark.shape > 0.5f ? saturated(d + 2)
                                           : 1;
    if (is_seen(mark.halo)) tint(pixel, mark.halo, 1 - smoothstep(std::abs(d - 3) / 6));
    tint(pixel, mark.colour, cover(-d) * kept);
  });
}

void paint_node(const Surface& surface, const NodeMark& mark, float scale) {
  const Point centre = mark.centre * scale;
  const float radius = mark.radius * scale;
  const float width = mark.ring_width * scale;
  const auto ring = static_cast<int>(mark.ring);
  if (is_seen(mark.halo)) {
    const float begins = radius + (ring == NodeMark::twin ? width + 3 * scale : 0);
    const float fades = 4 * scale + radius * 0.45f;
    shade_ring(surface, centre, 0, begins + fades,
               [=](ImU32& pixel, Point p) { tint(pixel, mark.halo, 1 - smoothstep((length(p) - begins) / fades)); });
  }
  shade_ring(surface, centre, 0, radius + 0.5f,
             [=](ImU32& pixel, Point p) { tint(pixel, mark.fill, cover(radius - length(p))); });
  const float dashes = ring == NodeMark::dashed    ? std::max(8.0f, std::floor(mark.radius / 2))
                       : ring == NodeMark::notched ? 4
                                                   : 0;
  paint_circle(surface, centre, radius - width / 2, width, mark.line, dashes, ring == NodeMark::dashed ? 0.6f : 0.84f);
  if (ring == NodeMark::twin) paint_circle(surface, centre, radius + width + 1.5f * scale, width * 0.6f, mark.line);
}

}  // namespace

void paint_marks(const Surface& surface, const Painter& painter, float pixel) {
  for (const LineMark& mark : painter.lines) paint_line(surface, mark, painter.off_curve, pixel);
  for (const PacketMark& mark : painter.packets) paint_packet(surface, mark, pixel);
  for (const NodeMark& mark : painter.nodes) paint_node(surface, mark, pixel);
}

}  // namespace netsplit::raster
