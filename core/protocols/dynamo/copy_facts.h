#pragma once
#include <vector>

#include "core/contracts/facts/belief.h"
#include "core/contracts/facts/copy.h"
#include "core/contracts/facts/stored_value.h"
#include "core/protocols/facts.h"

namespace netsplit::dynamo {

/// A server's versions of a key.
void read_copy_holder(const World& world, NodeId node, std::vector<facts::CopyHolder>& out);
void read_stored_values(const World& world, NodeId node, std::vector<facts::StoredValue>& out);
void read_copy_use(const Value& value, std::vector<facts::CopyUse>& out);

void read_beliefs(const World& world, NodeId node, std::vector<facts::Belief>& out);
void read_rumours(const Value& message, std::vector<facts::Belief>& out);
void read_indirect_probe(const Value& message, std::vector<facts::IndirectProbe>& out);

}  // namespace netsplit::dynamo
