#include "core/protocols/cells/facts.h"

#include <array>

#include "core/protocols/cells/boxes_facts.h"
#include "core/protocols/cells/table_facts.h"

namespace netsplit::cells {

std::span<const FactSource> fact_sources() {
  static constexpr std::array kSources{
      node_facts<facts::Hosting, &read_hosting>(),
      node_facts<facts::HostingDigest, &read_hosting_digest>(),
      node_facts<facts::DesiredState, &read_desired_state>(),
      table_facts<&read_tables>(),
  };
  return kSources;
}

}  // namespace netsplit::cells
