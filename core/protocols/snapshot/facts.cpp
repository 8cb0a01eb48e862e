#include "core/protocols/snapshot/facts.h"

#include <array>
#include <string>
#include <vector>

#include "core/contracts/facts/cut.h"

namespace netsplit::snapshot {
namespace {

void read_cut_point(const Value& event, std::vector<facts::CutPoint>& out) {
  const auto* recorded = event.as<StateRecorded>();
  if (!recorded) return;
  const auto [by, number] = recorded->of;
  out.push_back({std::uint64_t{index_of(by)} << 32U | number, "snapshot " + std::to_string(number),
                 "has " + std::to_string(recorded->money)});
}

}  // namespace

std::span<const FactSource> fact_sources() {
  static constexpr std::array kSources{value_facts<facts::CutPoint, &read_cut_point>()};
  return kSources;
}

}  // namespace netsplit::snapshot
