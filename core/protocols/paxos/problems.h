#pragma once
#include <optional>
#include <span>

#include "core/protocols/catalog.h"

namespace netsplit::paxos {

/// Acceptors that are none, quorums larger than there are acceptors, and nodes that disagree on what all must agree on.
std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node);

}  // namespace netsplit::paxos
