#include "web/views/scene/diagram_rooms.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace netsplit {
namespace {

constexpr float kBetweenRows = 8;
constexpr float kBetweenColumnsOfDiagrams = 16;

/// Where each part ends, from 0 to 1. Those with a size of 0 share what the others leave, and get at least a tenth.
std::vector<float> ends_of_parts(std::vector<float> sizes) {
  float given = 0;
  for (const float size : sizes) given += size;
  const auto open = static_cast<float>(std::count(sizes.begin(), sizes.end(), 0.0f));
  float sum = 0;
  for (float& size : sizes) size = sum += size > 0 ? size : std::max(10.0f, (100 - given) / open);
  for (float& end : sizes) end /= sum;
  return sizes;
}

/// Of a diagram that fills any room.
Point least_size_of(const DiagramSpec& spec) {
  constexpr float kLeastForTwo = 520;
  return {(kLeastForTwo - kBetweenColumnsOfDiagrams) / 2, spec.kind == DiagramKind::chart ? 116.0f : 150.0f};
}

}  // namespace

std::vector<DiagramRow> rows_of(const std::vector<DiagramSpec>& specs, float width, const DiagramSize& size) {
  std::vector<DiagramRow> rows;
  float used = 0;
  for (std::size_t i = 0; i < specs.size(); ++i) {
    const float wanted = size(i, width).value_or(least_size_of(specs[i])).x;
    if (wanted == 0) continue;
    used += kBetweenColumnsOfDiagrams + wanted;
    if (rows.empty() || !specs[i].beside || used > width) {
      rows.emplace_back();
      used = wanted;
    }
    rows.back().diagrams.push_back(i);
    rows.back().widths.push_back(wanted);
  }
  for (DiagramRow& row : rows) {
    const auto count = static_cast<float>(row.diagrams.size());
    const float equal = (width + kBetweenColumnsOfDiagrams) / count - kBetweenColumnsOfDiagrams;
    // Equal widths, where they are enough, do not change while the contents do.
    const bool is_even = *std::max_element(row.widths.begin(), row.widths.end()) <= equal;
    for (std::size_t n = 0; n < row.diagrams.size(); ++n) {
      const DiagramSpec& spec = specs[row.diagrams[n]];
      const std::optional<Point> own = size(row.diagrams[n], is_even ? equal : std::min(width, row.widths[n]));
      row.least_height = std::max(row.least_height, own.value_or(least_size_of(spec)).y);
      row.fills = row.fills || !own;
      row.widths[n] = is_even ? static_cast<float>(spec.size) : row.widths[n] + kBetweenColumnsOfDiagrams;
    }
  }
  return rows;
}

float least_height_of(std::span<const DiagramRow> rows) {
  float height = 0;
  for (const DiagramRow& row : rows) height += row.least_height + kBetweenRows;
  return std::max(0.0f, height - kBetweenRows);
}

std::vector<std::span<const DiagramRow>> pages_of(std::span<const DiagramRow> rows, float height) {
  std::vector<std::span<const DiagramRow>> pages;
  for (; !rows.empty(); rows = rows.subspan(pages.back().size())) {
    std::size_t count = rows.size();
    while (count > 1 && least_height_of(rows.first(count)) > height) --count;
    pages.push_back(rows.first(count));
  }
  return pages;
}

/// The size of a diagram that stands alone is its row's height.
std::vector<Box> rooms_of(const std::vector<DiagramSpec>& specs, std::span<const DiagramRow> rows, const Box& room) {
  const Point whole = room.size() + Point{kBetweenColumnsOfDiagrams, kBetweenRows};
  std::vector<float> heights;
  for (const DiagramRow& row : rows)
    heights.push_back(!row.fills                 ? 100 * (row.least_height + kBetweenRows) / whole.y
                      : row.diagrams.size() == 1 ? static_cast<float>(specs[row.diagrams.front()].size)
                                                 : 0);
  heights = ends_of_parts(std::move(heights));
  std::vector<Box> rooms(specs.size());
  float top = room.min.y;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const float bottom = std::round(room.min.y + whole.y * heights[i]);
    const std::vector<float> ends = ends_of_parts(rows[i].widths);
    float left = room.min.x;
    for (std::size_t n = 0; n < ends.size(); ++n) {
      const float right = std::round(room.min.x + whole.x * ends[n]);
      rooms[rows[i].diagrams[n]] = {{std::exchange(left, right), top},
                                    {right - kBetweenColumnsOfDiagrams, bottom - kBetweenRows}};
    }
    top = bottom;
  }
  return rooms;
}

}  // namespace netsplit
