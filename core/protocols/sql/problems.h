#pragma once
#include <optional>
#include <span>

#include "core/protocols/catalog.h"

namespace netsplit::sql {

std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node);

}  // namespace netsplit::sql
