#pragma once
#include <cstdint>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/aws/cloud/cloud.h"
#include "core/sim/world.h"

// What the page and the command line know of a simulated cloud. Looking changes nothing.
namespace netsplit {

struct CloudState {
  /// Calls from one machine to another that were turned away for one reason.
  struct Refusal {
    std::size_t from = 0;
    std::size_t to = 0;
    std::uint64_t count = 0;
    Time last{};
    std::string error;  ///< "AccessDenied", "no route"
    std::string cause;  ///< A clause that names the policy, the route or the quota.
    /// Set if IAM decided.
    std::string action;
    std::string resource;
  };
  std::set<std::uint32_t> switched_off;  ///< As IAM's control plane has them now.
  std::vector<Refusal> refusals;
  std::string bill;  ///< A sentence about the traffic so far; empty if none had a price.
};

/// A monitor without claims, by which a family makes its cloud readable.
struct CloudReader {
  /// The same object throughout a run.
  std::shared_ptr<const aws::Cloud> (*cloud)(const World& world) = nullptr;
  CloudState (*state)(const World& world) = nullptr;
  /// The command that takes a statement out of its policy in the run, or puts it back.
  Command (*switch_statement)(const World& world, std::uint32_t statement, bool on) = nullptr;
  /// aws::account_name, for the stage, which does not link that library.
  std::string (*account_name)(const aws::Cloud& cloud, const std::string& id) = nullptr;

  static std::span<const Label* const> claims() { return {}; }
  void observe(NodeId, const Role&, Time, std::vector<Finding>&) {}
  void hash_into(Hasher&) const {}
};

/// Null if the run has no cloud.
inline const CloudReader* cloud_reader_of(const World& world) {
  for (const Monitor& monitor : world.monitors())
    if (const auto* reader = monitor.as<CloudReader>()) return reader;
  return nullptr;
}

}  // namespace netsplit
