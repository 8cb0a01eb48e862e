#include "core/protocols/own_code/variables.h"

#include "core/protocols/own_code/node.h"
#include "core/protocols/own_variables.h"
#include "core/text/words.h"

namespace netsplit {

void own_code::describe_variables(const script::Machine& machine, Describer& d) {
  for (const script::Variable& variable : machine.variables()) {
    const auto number = parse_integer(variable.value);
    number ? d.number(variable.name, *number) : d.text(variable.name, variable.value);
  }
}

const script::Machine* script_of(const World& world, NodeId id) {
  const auto* node = world.role(id).as<own_code::ProgramNode>();
  return node ? &node->machine : nullptr;
}

}  // namespace netsplit
