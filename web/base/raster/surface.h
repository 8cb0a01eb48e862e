#pragma once
#include <algorithm>
#include <array>
#include <cstdint>

#include "imgui.h"
#include "web/base/geometry.h"

namespace netsplit::raster {

/// Rounds to the nearest integer. REQUIRES: within 4 million of 0. A cast would take several branches in WebAssembly.
[[gnu::always_inline]] inline int nearest(float value) {
  constexpr float kOnesInLastPlace = 12582912.0f;
  return static_cast<int>(__builtin_bit_cast(std::uint32_t, value + kOnesInLastPlace) -
                          __builtin_bit_cast(std::uint32_t, kOnesInLastPlace));
}

/// Lays a colour over an opaque pixel. `alpha`, from 0 to 255, counts in place of the colour's own.
[[gnu::always_inline]] inline void blend(ImU32& pixel, ImU32 colour, std::uint32_t alpha) {
  const std::uint32_t over = alpha + (alpha >> 7);
  const std::uint32_t outer = (colour & 0xff00ff) * over + (pixel & 0xff00ff) * (256 - over) + 0x800080;
  const std::uint32_t green = (colour & 0xff00) * over + (pixel & 0xff00) * (256 - over) + 0x8000;
  pixel = ((outer & 0xff00ff00) | (green & 0xff0000)) >> 8 | IM_COL32_A_MASK;
}

/// Pixels to paint on, row by row from the top. As with a graphics card, a shape covers those whose centres lie in it, so two that
/// share an edge share no pixel.
struct Surface {
  ImU32* pixels = nullptr;
  int width = 0;
  Box clip;  ///< in whole pixels, all of which exist; nothing is painted outside

  ImU32* row(int y) const { return pixels + static_cast<std::ptrdiff_t>(y) * width; }
  /// The first column or row at or after this position, within the clip. Infinity and NaN are handled.
  int column_at(float x) const { return nearest(within(x, clip.min.x, clip.max.x) - kTie); }
  int row_at(float y) const { return nearest(within(y, clip.min.y, clip.max.y) + kTie); }

  /// Calls span(y, first, end) for each row of a convex polygon.
  template <std::size_t N, class Span>
  void scan(const std::array<Point, N>& corners, Span span) const {
    struct Edge {
      std::size_t corner = 0;  ///< the corner at which the edge ends
      std::size_t turn = 0;    ///< the step to the next corner
      int end = 0;             ///< row
      Point from;
      float slope = 0;
    };
    std::size_t top = 0;
    int end = 0;
    std::array<int, N> rows{};
    for (std::size_t i = 0; i < N; ++i) {
      rows[i] = row_at(corners[i].y);
      end = std::max(end, rows[i]);
      if (corners[i].y < corners[top].y) top = i;
    }
    const auto cross_row = [&](Edge & edge, int y) __attribute__((always_inline)) {
      while (edge.end <= y) {
        edge.from = corners[edge.corner];
        edge.corner = (edge.corner + edge.turn) % N;
        edge.end = rows[edge.corner];
        edge.slope = (corners[edge.corner].x - edge.from.x) / (corners[edge.corner].y - edge.from.y);
      }
      return column_at(edge.from.x + (static_cast<float>(y) + 0.5f - edge.from.y) * edge.slope);
    };
    Edge one{top, 1};
    Edge other{top, N - 1};
    for (int y = rows[top]; y < end; ++y) {
      const int a = cross_row(one, y);
      const int b = cross_row(other, y);
      if (a != b) span(y, std::min(a, b), std::max(a, b));
    }
  }

 private:
  /// A centre on an edge belongs to the shape right of it, or above it, because a graphics card counts rows from the
  /// bottom.
  static constexpr float kTie = 1.0f / 512;
  static float within(float at, float least, float most) { return at > least ? std::min(at, most) : least; }
};

}  // namespace netsplit::raster
