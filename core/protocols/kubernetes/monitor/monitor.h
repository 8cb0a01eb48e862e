#pragma once
#include <map>
#include <set>
#include <span>
#include <vector>

#include "core/protocols/kubernetes/etcd/etcd.h"
#include "core/protocols/kubernetes/monitor/store_history.h"
#include "core/sim/monitor.h"

// Monitors of one cluster: a group of etcd members, the API servers that use them, and their clients. They follow the store change
// by change, at whichever member applies each first. A controller acts on a cache, so it is not blamed for later changes.
namespace netsplit::kubernetes {

struct ControllerManager;
struct WorkerNode;

struct ClusterMonitor {
  struct NodeState {
    bool belongs = false;
    Revision checked = 0;
    std::uint64_t running_pods_version = 0;
    std::vector<Ref> identities;  ///< The StatefulSet pods that run on the node.
  };

  std::vector<NodeState> nodes;
  Revision followed = 0;
  StoreHistory history;
  bool diverged = false;  ///< etcd has lost committed changes, so revisions can no longer be compared.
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

/// Judges one claim by the changes of the store. Each claim has its own monitor, because "unknown" applies to a whole monitor.
struct StoreMonitor {
  enum class Claim : std::uint8_t { budgets, rollouts, surplus };
  struct Tally {
    std::int64_t active = 0;
    std::int64_t healthy = 0;
    std::int64_t most_healthy = 0;
    Revision changed_externally = 0;  ///< When its spec or its pods were last changed by anyone but its controller.
    Revision uncertain_before = 0;    ///< A controller with an older cache may have missed an unconfirmed write.
  };

  Claim claim = Claim::budgets;
  std::set<NodeId> servers;          ///< The etcd members and the API servers.
  Cache store;                       ///< Only the kinds that the claim needs.
  AppendLog<std::uint64_t> digests;  ///< The whole store's digest at each revision.
  bool diverged = false;
  bool inconclusive = false;      ///< The claim was broken, but an unconfirmed write explains that.
  std::uint64_t holder = 0;       ///< The incarnation of the controller manager that holds the lease.
  Revision lease_changed_at = 0;  ///< When that incarnation took the lease.
  std::map<Uid, Tally> tallies;   ///< For ReplicaSets and Deployments.
  std::map<Uid, std::vector<Revision>>
      losses;  ///< For each budget: when healthy pods were lost without an eviction, and not yet counted in its status.

  std::span<const Label* const> claims() const;
  void observe(NodeId changed, const Role& role, Emitted events, Time now, std::vector<Finding>& findings);
  // A monitor that waits without a deadline has the verdict "unknown".
  bool waits() const { return diverged || inconclusive; }
  Time deadline() const { return kForever; }
  void judge(const World&, std::vector<Finding>&) {}

  // For store_claims.cpp.
  void note_unconfirmed_writes(const ControllerManager& manager, Emitted events);
  bool may_have_missed_write(Uid workload, const ChangeApplied& applied);
  void report(bool missed_write, std::string why, std::vector<Finding>& findings);
  void follow(const ChangeApplied& applied, std::vector<Finding>& findings);
  void count_pod(const ChangeApplied& applied, std::vector<Finding>& findings);
  void check_budgets(const ChangeApplied& applied, std::vector<Finding>& findings);
  void check_rollout(const ChangeApplied& applied, std::vector<Finding>& findings);
};

}  // namespace netsplit::kubernetes
