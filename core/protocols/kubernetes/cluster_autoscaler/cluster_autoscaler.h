#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/contracts/manifests.h"
#include "core/protocols/kubernetes/client/client.h"
#include "core/protocols/kubernetes/objects/events.h"
#include "core/protocols/kubernetes/scheduler/cache.h"
#include "core/protocols/parts/deadlines.h"

// The Cluster Autoscaler (kubernetes/autoscaler's FAQ), and the cloud behind it. It orders machines for the pods that the scheduler
// has given up on, and removes those whose pods fit elsewhere. It finds both out with the scheduler's filters, and goes by requests.
// Simplified: it has no copies and no rate limit, and a restart forgets the machines that are on order.
namespace netsplit::kubernetes {

struct NodeGroup {
  struct Member {
    NodeId host = kNobody;
    Ref node;  ///< as it will be once it is ready
    bool operator==(const Member&) const = default;
  };
  std::string name;
  std::vector<NodeId> hosts;
  std::int64_t min = 0;
  std::int64_t max = 10'000;
  Frozen<std::vector<Member>> members;  ///< from the rest of the scenario
  void options(Options& o);
  bool operator==(const NodeGroup&) const = default;
};

namespace scheduling {
struct Simulation;
}

struct ClusterAutoscaler {
  enum class Expander : std::uint8_t { least_waste, most_pods, random };
  struct Config {
    ConnectionConfig api;
    std::vector<NodeGroup> groups;
    Duration provision_time = 3min;
    Duration scan_interval = 10s;
    Duration max_provision_time = 15min;
    Duration new_pod_delay{};
    std::int64_t max_nodes_total = 0;
    Expander expander = Expander::least_waste;
    std::int64_t expendable_below = -10;
    bool scale_down = true;
    Ratio utilization_threshold = Ratio::percent(50);
    Duration unneeded_time = 10min;
    Duration unready_time = 20min;
    Duration delay_after_add = 10min;
    Duration delay_after_failure = 3min;
    bool skip_system_pods = true;
    void options(Options& o);
    bool operator==(const Config&) const = default;
  };
  /// Of a machine that comes or goes. `starting`: it exists, and its node is not ready yet. `removed`: only its Node is left.
  enum class Stage : std::uint8_t { ordered, starting, tainting, draining, removed };
  struct Progress {
    Stage stage = Stage::ordered;
    NodeId host = kNobody;
    std::uint32_t group = 0;
    Time since{};
    std::vector<Uid> pods;  ///< `draining`: those that were there when it began, in order
    bool operator==(const Progress&) const = default;
  };
  struct Failures {
    std::int64_t count = 0;
    Time until{};
    bool operator==(const Failures&) const = default;
  };

  Config config;
  Client client;
  Derived<scheduling::NodeIndex> node_index;           ///< without expendable pods
  std::map<Key, std::string> unschedulable;   ///< with what it has last said about each
  std::map<std::string, Progress> changing;   ///< by the name of the node, as are the next two
  std::map<std::string, Time> unneeded;       ///< since when
  std::map<std::string, Time> unremovable;    ///< until when it isn't looked at again
  std::map<std::uint32_t, Failures> backoff;  ///< by group
  Time no_scale_down_before{};
  DeadlineTimer deadline_timer;
  Events events;
  std::int64_t added = 0;
  std::int64_t removed = 0;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  /// Its machines that are there or on order, without those that are going.
  std::int64_t size_of(const NodeGroup& group) const;
  bool operator==(const ClusterAutoscaler&) const = default;

 private:
  // cluster_autoscaler.cpp
  void take_changes();
  void scan(Outbox& out);
  /// False when it has come or gone, or will not.
  bool advance(const std::string& name, Progress& progress, Outbox& out);
  bool drain(const std::string& name, Progress& progress, Outbox& out);
  void write_taints(Outbox& out);
  void record(const Key& about, bool warning, std::string reason, std::string message, const Outbox& out);
  // cluster_autoscaler_plans.cpp
  std::vector<const NodeGroup::Member*> spares_of(const NodeGroup& group) const;
  void order(std::uint32_t group, std::size_t count, Outbox& out);
  std::vector<Ref> simulate_arrivals(scheduling::Simulation& simulation, const Outbox& out) const;
  bool scale_up(scheduling::Simulation& simulation, std::vector<Ref> pods, Outbox& out);
  void find_unneeded(scheduling::Simulation& simulation, const Outbox& out);
  void scale_down(Outbox& out);
  void plan(Outbox& out);
};

/// Whether a pod has to leave before its node may go: a DaemonSet's needn't.
inline bool needs_eviction(const Object& pod) { return pod.owner.uid == 0 || pod.owner.kind != Kind::daemon_set; }

/// Tells each autoscaler what the machines of its groups are. REQUIRES: the nodes are complete.
std::optional<ManifestProblem> complete_node_groups(std::span<Role> roles, std::span<const HostSpec> hosts);

}  // namespace netsplit::kubernetes
