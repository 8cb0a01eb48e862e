#pragma once
#include "core/protocols/catalog.h"

namespace netsplit::spanner {

/// Options that cannot work, or that differ between members which have to agree on them.
std::optional<ConfigProblem> server_problem(std::span<const Role> roles, NodeId node);

}  // namespace netsplit::spanner
