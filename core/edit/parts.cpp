#include "core/edit/parts.h"

#include <algorithm>
#include <vector>

#include "core/protocols/family.h"

namespace netsplit {

std::span<const PartKind> part_kinds() {
  static const std::vector<PartKind> kinds = [] {
    std::vector<PartKind> all;
    for (const Family* family : families()) all.insert(all.end(), family->parts.begin(), family->parts.end());
    std::sort(all.begin(), all.end(), [](const PartKind& a, const PartKind& b) { return a.place < b.place; });
    return all;
  }();
  return kinds;
}

std::span<const LineKind> line_kinds() {
  static const std::vector<LineKind> kinds = [] {
    std::vector<LineKind> all;
    for (const Family* family : families()) all.insert(all.end(), family->lines.begin(), family->lines.end());
    return all;
  }();
  return kinds;
}

const PartKind* find_part_kind(std::string_view id) {
  for (const PartKind& kind : part_kinds())
    if (kind.id == id) return &kind;
  return nullptr;
}

const PartKind* kind_of_role(std::string_view role) {
  for (const PartKind& kind : part_kinds())
    if (kind.role == role) return &kind;
  // A role that asks others and has no kind of its own counts as a client.
  const auto kinds = line_kinds();
  const bool asks = std::any_of(kinds.begin(), kinds.end(), [&](const LineKind& line) { return line.from == role; });
  return asks ? find_part_kind("client") : nullptr;
}

}  // namespace netsplit
