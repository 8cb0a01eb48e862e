#pragma once
#include <vector>

#include "core/contracts/facts/key_space.h"
#include "core/contracts/facts/stored_value.h"
#include "core/sim/world.h"

namespace netsplit::sharding {

void read_key_space(const World& world, NodeId node, std::vector<facts::KeySpace>& out);
void read_key_holder(const World& world, NodeId node, std::vector<facts::KeyHolder>& out);
void read_stored_values(const World& world, NodeId node, std::vector<facts::StoredValue>& out);
void read_key_request(const Value& message, std::vector<facts::KeyRequest>& out);
void read_part_transfer(const Value& message, std::vector<facts::PartTransfer>& out);

}  // namespace netsplit::sharding
