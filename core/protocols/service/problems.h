#pragma once
#include <optional>
#include <span>
#include <vector>

#include "core/protocols/catalog.h"

namespace netsplit::service {

/// A client, a load balancer or a step that asks nobody, or somebody who does not answer such questions, or a name that
/// nobody has; rules for a queue that there can't be. And services that call each other in a circle, if need be by name or
/// through a cache: one request would never end, and soon nothing else would be done.
std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node);

/// Whom a service or a load balancer asks for the sake of a request. False for a role of another family.
bool passes_on(std::span<const Role> roles, NodeId node, std::vector<NodeId>& to);

}  // namespace netsplit::service
