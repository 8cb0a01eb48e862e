#pragma once
#include <optional>
#include <span>

#include "core/protocols/catalog.h"

namespace netsplit::aurora {

std::optional<ConfigProblem> problem_of_instance(std::span<const Role> roles, NodeId node);
std::optional<ConfigProblem> problem_of_control(std::span<const Role> roles, NodeId node);
bool naming_of(const Role& role, Naming& naming);

}  // namespace netsplit::aurora
