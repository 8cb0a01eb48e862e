#pragma once
#include <optional>
#include <span>

#include "core/protocols/catalog.h"

namespace netsplit::kafka {

/// Settings that Kafka itself would refuse, or with which nothing would ever happen.
std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node);

}  // namespace netsplit::kafka
