#include "core/protocols/sharding/facts.h"

#include <array>

#include "core/protocols/sharding/keys_facts.h"

namespace netsplit::sharding {

std::span<const FactSource> fact_sources() {
  static constexpr std::array kSources{
      node_facts<facts::KeySpace, &read_key_space>(),          node_facts<facts::KeyHolder, &read_key_holder>(),
      node_facts<facts::StoredValue, &read_stored_values>(),   value_facts<facts::KeyRequest, &read_key_request>(),
      value_facts<facts::PartTransfer, &read_part_transfer>(),
  };
  return kSources;
}

}  // namespace netsplit::sharding
