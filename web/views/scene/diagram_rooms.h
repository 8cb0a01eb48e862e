#pragma once
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "core/scenario/teaching/diagram_spec.h"
#include "web/base/geometry.h"

namespace netsplit {

/// Diagrams that stand side by side.
struct DiagramRow {
  std::vector<std::size_t> diagrams;
  std::vector<float> widths;  ///< In per cent; 0 for an equal part of the rest.
  float least_height = 0;
  bool fills = false;  ///< It takes more height gladly.
};

/// As Primitive::size, of the diagram with this index in a room of this width.
using DiagramSize = std::function<std::optional<Point>(std::size_t diagram, float width)>;

/// From the top, without the diagrams that are empty.
std::vector<DiagramRow> rows_of(const std::vector<DiagramSpec>& specs, float width, const DiagramSize& size);
float least_height_of(std::span<const DiagramRow> rows);
/// The rows in runs that fit this height. Each has at least one.
std::vector<std::span<const DiagramRow>> pages_of(std::span<const DiagramRow> rows, float height);
/// By diagram, and empty for one that is in none of the rows.
std::vector<Box> rooms_of(const std::vector<DiagramSpec>& specs, std::span<const DiagramRow> rows, const Box& room);

}  // namespace netsplit
