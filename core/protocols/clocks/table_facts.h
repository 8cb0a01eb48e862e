#pragma once
#include "core/contracts/facts/stored_value.h"
#include "core/protocols/tables.h"

namespace netsplit::clocks {

void read_tables(const World& world, std::vector<facts::Table>& all);
void read_stored_values(const World& world, NodeId node, std::vector<facts::StoredValue>& out);

}  // namespace netsplit::clocks
