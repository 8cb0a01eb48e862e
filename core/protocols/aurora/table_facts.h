#pragma once
#include "core/protocols/tables.h"

namespace netsplit::aurora {

void read_tables(const World& world, std::vector<facts::Table>& all);

}  // namespace netsplit::aurora
