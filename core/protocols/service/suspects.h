#pragma once
#include <algorithm>

#include "core/contracts/suspect_setting.h"
#include "core/protocols/parts/service/service.h"
#include "core/protocols/service/client.h"
#include "core/protocols/service/load_balancer.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::service {

/// Points of each server on a hash ring at which the largest share is about a fifth above the average.
inline constexpr std::int64_t kEvenEnough = 100;

template <class R>
void suspect_ring(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<R>(spec, [&](NodeId id, const R& caller) {
    const BalancePolicy& policy = caller.config.balance;
    if (policy.balance != Balance::ring_hash || policy.virtual_nodes >= kEvenEnough) return;
    const std::string points =
        policy.virtual_nodes == 1 ? "one point" : std::to_string(policy.virtual_nodes) + " points";
    suspects.push_back({
        .node = id,
        .claims = {"spread of load"},
        .what = "the hash ring of " + called(id) + " has only " + points +
                " for each server, so the gaps between them, and with them the shares of the servers, are very uneven",
        .cure = std::to_string(kEvenEnough) + " points for each server",
        .otherwise =
            [](WorldSpec& other) {
              reconfigure<R>(other,
                             [](auto& c) { c.balance.virtual_nodes = std::max(c.balance.virtual_nodes, kEvenEnough); });
            },
    });
  });
}

inline void suspect_hedges(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<Client>(spec, [&](NodeId id, const Client& client) {
    const CallPolicy& policy = client.config.call;
    if (policy.hedge_after == Duration{} || policy.tied) return;
    suspects.push_back({
        .node = id,
        .claims = {"latency, median", "latency, 99 %", "bill"},
        .what = called(id) + " asks a second server when {} have passed without an answer, and often both do the work",
        .cure = "tied requests, where the server that begins first cancels the other copy",
        .otherwise = [](WorldSpec& other) { reconfigure<Client>(other, [](ClientConfig& c) { c.call.tied = true; }); },
        .limit = policy.hedge_after,
    });
  });
}

inline void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  suspect_ring<Client>(spec, suspects);
  suspect_ring<LoadBalancer>(spec, suspects);
  suspect_hedges(spec, suspects);
  for_each_of<Client>(spec, [&](NodeId id, const Client& client) {
    if (!client.config.balance.resolve_once) return;
    suspects.push_back({
        .node = id,
        .sign = "lookup",
        .what = called(id) + " looked up the name " + client.config.balance.name +
                " for the last time, and learned of no change after that",
        .cure = "a new lookup when the answer expires",
        .otherwise =
            [](WorldSpec& other) {
              reconfigure<Client>(other, [](ClientConfig& c) { c.balance.resolve_once = false; });
            },
    });
  });
}

}  // namespace netsplit::service
