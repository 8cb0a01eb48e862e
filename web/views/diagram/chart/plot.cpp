#include "web/views/diagram/chart/plot.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace netsplit::diagram::chart {

float Plot::y(double value) const {
  return bottom - (bottom - top) * static_cast<float>(std::clamp((value - low) / (high - low), 0.0, 1.0));
}

double round_step(double least) {
  double step = std::pow(10.0, std::floor(std::log10(least)));
  for (const double factor : {2.0, 2.5, 2.0})
    if (step * (1 + 1e-9) < least) step *= factor;
  return step;
}

void paint_curve(Canvas& canvas, const Plot& plot, std::span<const Sample> samples, const Stroke& stroke, ImU32 fill) {
  const float base = plot.y(0);
  std::vector<Point> piece;
  const auto finish_piece = [&] {
    if (piece.size() == 1) canvas.circle(piece[0], stroke.width, {.fill = stroke.colour});
    canvas.path(piece, stroke);
    piece.clear();
  };
  for (const Sample& sample : samples) {
    if (!sample.value) {
      finish_piece();
      continue;
    }
    const Point b{plot.scale.x(sample.at), plot.y(*sample.value)};
    if (!piece.empty()) {
      const Point a = piece.back();
      if (a == b) continue;
      if (fill && a.x < b.x && b.y < base - 0.5f)
        canvas.polygon(std::array{a - Point{0, 0.1f}, b, Point{b.x, base}, Point{a.x, base}}, {.fill = fill});
      canvas.reserve(Box{a, a}.joined({b, b}).grown(0.5f));
      // A sharp turn would give a joined line a long spike.
      if (piece.size() > 1 && dot(a - piece[piece.size() - 2], b - a) < 0) {
        finish_piece();
        piece.push_back(a);
      }
    }
    piece.push_back(b);
  }
  finish_piece();
}

}  // namespace netsplit::diagram::chart
