#pragma once
#include <array>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/protocols/kubernetes/client/client.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/protocols/parts/deadlines.h"

// Rules that lead from a Service to one of its pods. They follow a watched cache, and late: so requests reach pods that have
// stopped. The choice is random among the ready endpoints, or else among those that terminate but still serve (pkg/proxy,
// topology.go). Without the API the rules stay as they are.
// Simplified: every request is a new connection; no ports, session affinity or topology hints.
namespace netsplit::kubernetes {

/// What a name stands for.
struct Destination {
  Key service;
  std::string pod;  ///< one pod of a headless Service; empty: any
  bool operator==(const Destination&) const = default;
};

struct KubeProxy {
  static constexpr std::uint8_t kLane = 1;
  struct Timing {
    Duration min_sync_period{};
    Duration delay{};  ///< from the beginning of a sync until its rules hold
    bool operator==(const Timing&) const = default;
  };
  struct Slice {
    Ref object;
    std::array<std::uint32_t, 4> counts{};  ///< ready, and serving but terminating; then the same on this node
    bool operator==(const Slice&) const = default;
  };
  struct Rule {
    Ref service;
    std::map<std::string, Slice> slices;
    bool operator==(const Rule&) const = default;
  };
  struct Sync {
    Time begins{};
    std::vector<Change> changes;
    bool operator==(const Sync&) const = default;
  };

  Timing timing;
  std::string node;  ///< empty outside the cluster, where internalTrafficPolicy doesn't count
  Client client;
  std::map<Key, Rule> rules;  ///< by Service
  std::deque<Sync> syncs;     ///< whose rules don't hold yet
  Time next_sync{};           ///< the earliest
  Time heard{};               ///< when its watch last showed life
  std::int64_t synced = 0;
  DeadlineTimer deadline_timer;

  /// REQUIRES: there are servers.
  void start(const ConnectionConfig& api, Timing t, std::string on_node, Outbox& out);
  bool is_started() const { return client.is_started(); }
  bool has_rules() const { return synced > 0; }
  /// False when it is for somebody else.
  bool receive(const Value& message, Outbox& out);
  bool timeout(Timer timer, Outbox& out);
  /// Whether its name has an address. That of a headless Service has none without ready pods.
  bool knows(const Destination& to) const;
  /// Null: the connection is refused. It lasts until the rules change.
  const Endpoint* choose(const Destination& to, Outbox& out) const;
  /// How many pods `choose` chooses from.
  std::int64_t choices(const Key& service) const;
  bool operator==(const KubeProxy&) const = default;

  // For kube_proxy.cpp.
  void program(const std::vector<Change>& changes);
  void settle(Outbox& out);
};

}  // namespace netsplit::kubernetes
