#include "core/protocols/dynamo/facts.h"

#include <array>

#include "core/protocols/dynamo/copy_facts.h"
#include "core/protocols/dynamo/votes_facts.h"

namespace netsplit::dynamo {

std::span<const FactSource> fact_sources() {
  static constexpr std::array kSources{
      node_facts<facts::CopyHolder, &read_copy_holder>(),
      node_facts<facts::StoredValue, &read_stored_values>(),
      value_facts<facts::CopyUse, &read_copy_use>(),
      node_facts<facts::Belief, &read_beliefs>(),
      value_facts<facts::Belief, &read_rumours>(),
      value_facts<facts::IndirectProbe, &read_indirect_probe>(),
      node_facts<facts::Tally, &read_tallies>(),
      value_facts<facts::Tally, &read_ended_tally>(),
      node_facts<facts::Voter, &read_voter>(),
  };
  return kSources;
}

}  // namespace netsplit::dynamo
