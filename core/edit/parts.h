#pragma once
#include <span>
#include <string_view>

#include "core/contracts/drawing.h"

// The parts and lines that can be drawn, from all families.
namespace netsplit {

/// The most used kinds come first.
std::span<const PartKind> part_kinds();
const PartKind* find_part_kind(std::string_view id);
/// The kind that a role belongs to; null when it has none.
const PartKind* kind_of_role(std::string_view role);
std::span<const LineKind> line_kinds();

}  // namespace netsplit
