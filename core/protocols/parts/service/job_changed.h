#pragma once
#include <cstdint>
#include <string_view>

#include "core/sim/outbox.h"

namespace netsplit::service {

/// A request has taken or left this index of Workflow::jobs. Emitted if Outbox::instrumented, so that instruments need not
/// search all jobs after each handling.
struct JobChanged {
  static constexpr std::string_view kName = "job changed";
  std::uint32_t job = 0;
  void describe(Describer&) const {}
  bool operator==(const JobChanged&) const = default;
};

}  // namespace netsplit::service
