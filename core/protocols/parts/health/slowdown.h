#pragma once
#include <algorithm>
#include <span>
#include <string_view>

#include "core/contracts/slow_requests.h"
#include "core/sim/world.h"

// How long a store or a provider needs for a request is not known. What a fault adds to that is.
namespace netsplit::parts {

/// The kind of a HealthCondition at a client whose slowest requests take no longer than their steps need.
inline constexpr std::string_view kSlowByDesignKind = "slow by design";
/// A clause that follows the latency.
inline constexpr std::string_view kSlowedByFault = "mostly because a fault slows their servers or links";

/// What the `slow` and `degrade` faults that are in force do to a request.
struct Slowdown {
  Duration on_the_way{};     ///< Added between callers and their servers.
  Duration among_servers{};  ///< Added between servers of one role, if the request has to wait for that.
  Ratio factor = Ratio::one();
  /// How many round trips one call may take. A store may connect, log in or redirect first.
  int most_round_trips = 4;

  /// Whether requests are slow, and would not be without the faults. `known`: what they need outside their servers.
  bool explains(Duration latency, Duration known) const {
    if (latency < slow_from(known)) return false;
    // Far more than the latency is the delay of links that the requests do not take.
    for (const Duration delay : {on_the_way, among_servers, on_the_way + among_servers}) {
      const int round_trips = delay >= slow_from(known) ? most_round_trips : 1;
      if (round_trips * delay >= latency / 4 * 3 && delay / 2 <= latency) return true;
    }
    const auto times = static_cast<std::int64_t>(std::max(factor, Ratio::one()).ppb / Ratio::kOne);
    return times > 1 && latency >= slow_from(known + (latency - known) / times);
  }
};

inline Duration added_round_trip(const World& world, NodeId a, NodeId b) {
  constexpr Duration kCap = std::chrono::hours{24};  // So that no sum overflows.
  return std::min(world.network().degradation(a, b).delay, kCap) +
         std::min(world.network().degradation(b, a).delay, kCap);
}

/// Of one call to any of these servers. Its factor is that of the quickest. REQUIRES: there is one at least.
inline Slowdown slowdown_of(const World& world, NodeId caller, std::span<const NodeId> servers) {
  constexpr std::size_t kMostSampled = 9;
  Slowdown slowdown{.factor = world.slowness(servers.front())};
  for (const NodeId server : servers.first(std::min(servers.size(), kMostSampled))) {
    slowdown.factor = std::min(slowdown.factor, world.slowness(server));
    slowdown.on_the_way = std::max(slowdown.on_the_way, added_round_trip(world, caller, server));
    for (std::size_t i = 0; i < world.nodes(); ++i)
      if (world.host(node_id(i)).role_name == world.host(server).role_name)
        slowdown.among_servers = std::max(slowdown.among_servers, added_round_trip(world, server, node_id(i)));
  }
  return slowdown;
}

}  // namespace netsplit::parts
