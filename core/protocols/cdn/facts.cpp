#include "core/protocols/cdn/facts.h"

#include <array>

#include "core/protocols/cdn/copy_facts.h"
#include "core/protocols/cdn/queue_facts.h"
#include "core/protocols/cdn/table_facts.h"

namespace netsplit::cdn {

std::span<const FactSource> fact_sources() {
  static constexpr std::array kSources{
      node_facts<facts::CopyHolder, &read_copy_holder>(),
      node_facts<facts::CopyLifetime, &read_copy_lifetimes>(),
      table_facts<&read_tables>(),
  };
  return kSources;
}

}  // namespace netsplit::cdn
