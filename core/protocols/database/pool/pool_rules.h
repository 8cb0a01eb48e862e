#pragma once
#include <span>
#include <vector>

#include "core/protocols/parts/advice/remedies.h"

namespace netsplit::database {

/// The rows for request steps that use a SQL database.
std::span<const advice::Rule> pool_rules();
/// The resolvers that such steps ask.
std::vector<NodeId> resolvers_of_pools(const WorldSpec& spec);

}  // namespace netsplit::database
