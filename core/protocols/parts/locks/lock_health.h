#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/health_probe.h"
#include "core/protocols/parts/locks/lock_table.h"
#include "core/sim/world.h"

// Why request steps wait for a lock or lose one, and what helps, for any lock service.
namespace netsplit::parts {

/// Who has a lock according to its service.
struct LockOwner {
  NodeId node = kNobody;
  std::uint64_t request = 0;  ///< The id in its LockTable.
  Duration lease{};
};

/// What a family tells about its lock service. `step` is a `lock` step that uses it.
struct LockServiceView {
  std::string_view driver_kind;
  /// Null for a driver of another kind.
  const LockTable* (*table_of)(const service::Driver& driver);
  /// Nothing if the service cannot tell at present.
  std::optional<LockOwner> (*owner_of)(const World& world, const service::Step& step, const std::string& name);
  /// Why the service grants this lock to nobody although its servers can be reached; empty if nothing keeps it from that.
  std::string (*obstacle)(const World& world, const service::Step& step, const std::string& name);
  /// The lease that the step gets, with the settings that decide it: "`lease` is 10s".
  std::string (*lease_text)(const World& world, const service::Step& step);
};

/// Empty if no step uses the service. `view` must outlive the probe.
HealthProbe lock_step_probe(const WorldSpec& spec, const LockServiceView& view);

}  // namespace netsplit::parts
