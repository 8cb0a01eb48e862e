#pragma once
#include <span>

#include "core/protocols/facts.h"
#include "core/protocols/snapshot/messages.h"

namespace netsplit::snapshot {

/// Emitted for diagrams when an account records its state.
struct StateRecorded {
  static constexpr std::string_view kName = "state recorded";
  SnapshotId of;
  std::int64_t money = 0;
  void describe(Describer&) const {}
  bool operator==(const StateRecorded&) const = default;
};

/// Where each snapshot cuts the run.
std::span<const FactSource> fact_sources();

}  // namespace netsplit::snapshot
