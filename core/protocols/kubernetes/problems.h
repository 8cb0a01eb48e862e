#pragma once
#include <optional>
#include <span>

#include "core/protocols/catalog.h"

namespace netsplit::kubernetes {

/// The first error in the options of a node with any role of this family but etcd. Each of these roles needs a server to talk to.
std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node);

}  // namespace netsplit::kubernetes
