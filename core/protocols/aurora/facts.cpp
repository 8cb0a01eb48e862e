#include "core/protocols/aurora/facts.h"

#include <array>

#include "core/protocols/aurora/log_facts.h"
#include "core/protocols/aurora/table_facts.h"

namespace netsplit::aurora {

std::span<const FactSource> fact_sources() {
  static constexpr std::array kSources{
      node_facts<facts::LogCopy, &read_logs>(),
      value_facts<facts::LogTransfer, &read_log_transfers>(),
      value_facts<facts::LogRequest, &read_log_requests>(),
      table_facts<&read_tables>(),
  };
  return kSources;
}

}  // namespace netsplit::aurora
