#include "core/protocols/own_code/variables.h"

#include "core/protocols/own_code/node.h"
#include "core/protocols/own_code/runner.h"
#include "core/text/words.h"

namespace netsplit {

void own_code::describe_variables(const script::Machine& machine, Describer& d) {
  for (const script::Variable& variable : machine.variables()) {
    const auto number = parse_integer(variable.value);
    number ? d.number(variable.name, *number) : d.text(variable.name, variable.value);
  }
}

std::span<const script::Variable> own_code::variables_of(const Role& role) {
  const auto* node = role.as<ProgramNode>();
  return node ? node->machine.variables() : std::span<const script::Variable>();
}

script::Members own_code::members_of(const Role& role, std::span<const std::uint32_t> path, std::uint32_t first,
                                     std::uint32_t end) {
  return role.as<ProgramNode>()->machine.members(path, first, end);
}

}  // namespace netsplit
