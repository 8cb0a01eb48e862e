#include "web/base/raster/surface.h"

#include <catch2/catch_test_macros.hpp>
#include <limits>
#include <vector>

#include "core/base/rng.h"

namespace netsplit::raster::surface_test {
namespace {

TEST_CASE("triangles that share their edges cover each pixel once") {
  Rng rng{1};
  for (int round = 0; round < 200; ++round) {
    std::vector<ImU32> covered(400);
    const Surface surface{covered.data(), 20, {{}, {20, 20}}};
    const Point inside{static_cast<float>(rng.below(80)) / 4, static_cast<float>(rng.below(80)) / 4};
    const std::array<Point, 4> around{{{-3, -3}, {25.5f, 0}, {20, 20}, {0, 31}}};
    for (std::size_t i = 0; i < 4; ++i)
      surface.scan(std::array{inside, around[i], around[(i + 1) % 4]}, [&](int y, int first, int end) {
        for (int x = first; x < end; ++x) ++surface.row(y)[x];
      });
    REQUIRE(std::count(covered.begin(), covered.end(), 1u) == 400);
  }
}

TEST_CASE("nothing is painted outside the clip, wherever the corners are") {
  using Limits = std::numeric_limits<float>;
  const std::array places{
      0.0f, 7.5f, 12.0f, -1e30f, 1e30f, Limits::infinity(), -Limits::infinity(), Limits::quiet_NaN()};
  const Surface surface{nullptr, 20, {{5, 6}, {15, 16}}};
  Rng rng{2};
  int inside = 0;
  int outside = 0;
  for (int round = 0; round < 5000; ++round) {
    std::array<Point, 4> corners;
    for (Point& corner : corners) corner = {places[rng.below(places.size())], places[rng.below(places.size())]};
    surface.scan(corners, [&](int y, int first, int end) {
      ++(y >= 6 && y < 16 && first >= 5 && end <= 15 ? inside : outside);
    });
  }
  CHECK(inside > 0);
  CHECK(outside == 0);
}

TEST_CASE("a clear colour leaves a pixel as it is, and an opaque one replaces it") {
  ImU32 pixel = IM_COL32(255, 1, 128, 255);
  blend(pixel, IM_COL32(3, 255, 77, 0), 0);
  CHECK(pixel == IM_COL32(255, 1, 128, 255));
  blend(pixel, IM_COL32(3, 255, 77, 0), 255);
  CHECK(pixel == IM_COL32(3, 255, 77, 255));
}

}  // namespace
}  // namespace netsplit::raster::surface_test
