#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

#include "core/sim/world.h"

namespace netsplit::lesson {

/// Counts what a diagram draws, from the facts that it draws it from. The manual lists the names, under `facts/`. kNobody stands for
/// all nodes. Nothing for another name, and for a log of which no node tells.
std::optional<std::int64_t> count_facts(const World& world, NodeId node, std::string_view name);

}  // namespace netsplit::lesson
