#pragma once
#include <map>
#include <set>
#include <span>
#include <vector>

#include "core/protocols/kubernetes/etcd/etcd.h"
#include "core/protocols/kubernetes/monitor/store_history.h"
#include "core/sim/monitor.h"

// Watches one cluster: a group of etcd members, the API servers that use them, and whoever uses those. It follows the store change by
// change, at whichever member applies each first. A controller acts on a cache, so it is not blamed for what has happened since.
namespace netsplit::kubernetes {

struct ControllerManager;
struct WorkerNode;

struct ClusterMonitor {
  struct NodeState {
    bool belongs = false;
    Revision checked = 0;
    std::uint64_t running_pods_version = 0;
    std::vector<Ref> identities;  ///< the pods of StatefulSets that run there
  };

  std::vector<NodeState> nodes;
  Revision followed = 0;
  StoreHistory history;
  bool diverged = false;  ///< etcd has lost what it had committed: revisions mean nothing any more
  std::map<Key, std::vector<NodeId>> hosts_by_pod;

  static std::vector<Monitor> monitors(std::span<const NodeId> group);
  static std::span<const Label* const> claims();
  void observe(NodeId changed, const Role& role, Emitted events, Time now, std::vector<Finding>& findings);
  bool listens() const { return true; }
  void hear(const Record& r, Outcome ended);

  // For monitor.cpp.
  bool joins(NodeId node, const std::vector<NodeId>& servers);
  void check_cache(NodeId node, const Cache& cache, const Filter& filter, std::vector<Finding>& findings);
  void check_identities(NodeId id, const WorkerNode& node, std::vector<Finding>& findings);
  void forget_identities(NodeId id);
};

/// Judges one claim by the changes of the store. Each has its own monitor, since the verdict "unknown" is a monitor's.
struct StoreMonitor {
  enum class Claim : std::uint8_t { budgets, rollouts, surplus };
  struct Tally {
    std::int64_t active = 0;
    std::int64_t healthy = 0;
    std::int64_t most_healthy = 0;
    Revision changed_externally = 0;  ///< when its spec or its set of pods was last changed by somebody else
    Revision uncertain_before = 0;      ///< a controller with an older cache may miss a write that it cannot know of
  };

  Claim claim = Claim::budgets;
  std::set<NodeId> servers;          ///< of etcd and of the API
  Cache store;                       ///< only the kinds that its claim needs
  AppendLog<std::uint64_t> digests;  ///< of the whole store, by revision
  bool diverged = false;
  bool inconclusive = false;          ///< it was broken by a write in doubt
  std::uint64_t holder = 0;      ///< the life of the controller manager that has the lease
  Revision lease_changed_at = 0;         ///< since when
  std::map<Uid, Tally> tallies;  ///< of ReplicaSets and Deployments
  std::map<Uid, std::vector<Revision>>
      losses;  ///< of budgets: of healthy pods, not by eviction, that the status doesn't count yet

  std::span<const Label* const> claims() const;
  void observe(NodeId changed, const Role& role, Emitted events, Time now, std::vector<Finding>& findings);
  // To wait without a deadline is to say "unknown".
  bool waits() const { return diverged || inconclusive; }
  Time deadline() const { return kForever; }
  void judge(const World&, std::vector<Finding>&) {}

  // For monitor_store.cpp.
  void note_unconfirmed_writes(const ControllerManager& manager, Emitted events);
  bool may_have_missed_write(Uid workload, const ChangeApplied& applied);
  void report(bool missed_write, std::string why, std::vector<Finding>& findings);
  void follow(const ChangeApplied& applied, std::vector<Finding>& findings);
  void count_pod(const ChangeApplied& applied, std::vector<Finding>& findings);
  void check_budgets(const ChangeApplied& applied, std::vector<Finding>& findings);
  void check_rollout(const ChangeApplied& applied, std::vector<Finding>& findings);
};

}  // namespace netsplit::kubernetes
