#include "core/protocols/kubernetes/facts.h"

#include <array>

#include "core/protocols/kubernetes/boxes_facts.h"
#include "core/protocols/kubernetes/etcd/table_facts.h"

namespace netsplit::kubernetes {

std::span<const FactSource> fact_sources() {
  static constexpr std::array kSources{
      node_facts<facts::Hosting, &read_hosting>(),
      node_facts<facts::HostingDigest, &read_hosting_digest>(),
      node_facts<facts::DesiredState, &read_desired_state>(),
      node_facts<facts::EndpointList, &read_endpoint_list>(),
      value_facts<facts::Exchange, &read_exchange>(),
      table_facts<&read_tables>(),
  };
  return kSources;
}

}  // namespace netsplit::kubernetes
