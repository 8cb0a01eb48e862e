#include "core/protocols/tables.h"

namespace netsplit {

std::vector<facts::Table> tables_of(const World& world) {
  constexpr std::size_t kMostNodes = 16;
  for (std::size_t i = 0; i < world.nodes() && world.nodes() <= kMostNodes; ++i) {
    if (world.state(node_id(i)) == HostState::absent) continue;
    std::vector<facts::Table> all = facts_of<facts::Table>(world, node_id(i));
    if (all.size() > kMostTables) all.clear();
    return all;
  }
  return {};
}

std::string in_milliseconds(Duration d) {
  const std::int64_t tenths = (std::chrono::abs(d) + us(50)) / us(100);
  return (d < Duration{} && tenths > 0 ? "-" : "") + std::to_string(tenths / 10) +
         (tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10)) + " ms";
}

}  // namespace netsplit
