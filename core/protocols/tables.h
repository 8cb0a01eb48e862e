#pragma once
#include <string>
#include <vector>

#include "core/contracts/facts/table.h"
#include "core/protocols/facts.h"

// Tables are facts of a whole system, since no single node knows all of their rows. So every node gives the same ones.
namespace netsplit {

inline constexpr std::size_t kMostTables = 3;

template <void (*Read)(const World&, std::vector<facts::Table>&)>
void read_for_any_node(const World& world, NodeId /*node*/, std::vector<facts::Table>& out) {
  Read(world, out);
}

template <void (*Read)(const World&, std::vector<facts::Table>&)>
constexpr FactSource table_facts() {
  return node_facts<facts::Table, &read_for_any_node<Read>>();
}

/// None for a system that is too large, or has too many, as a comparison does.
std::vector<facts::Table> tables_of(const World& world);

/// Null for a node of another role, and for one that does not exist now.
template <class R>
const R* present_role(const World& world, std::size_t node) {
  return world.state(node_id(node)) == HostState::absent ? nullptr : world.role(node_id(node)).as<R>();
}

/// "4 ms", "0.6 ms": to a tenth of a millisecond.
std::string in_milliseconds(Duration d);

}  // namespace netsplit
