#pragma once
#include "core/protocols/kubernetes/controllers/ownership.h"

// Keeps as many active pods as a ReplicaSet asks for. A terminating pod doesn't count, so more than that may run.
// Follows pkg/controller/replicaset.
// Simplified: no pod-deletion-cost, and failures are events without a ReplicaFailure condition.
namespace netsplit::kubernetes {

struct ReplicaSetController {
  static constexpr std::string_view kName = "replicaset-controller";
  /// What decides which pod is deleted first.
  struct Replica {
    int progress = 0;
    Time ready_since{};
    std::int64_t restarts = 0;
    Time created{};
    std::string name;
    bool operator==(const Replica&) const = default;
  };
  /// The active pods of one set, kept up to date so that a sync needn't count them.
  struct Tally {
    std::int64_t active = 0;
    std::set<std::pair<Time, Uid>> ready;                   ///< Ready pods, by when they became ready.
    std::map<std::string, std::map<Uid, Replica>> on_node;  ///< Unbound pods are under "".
    bool operator==(const Tally&) const = default;
  };

  Adoption adoption{Kind::replica_set, Kind::pod};
  std::map<Uid, Tally> tallies;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const ReplicaSetController&) const = default;

 private:
  void delete_surplus(const Object& set, std::int64_t surplus, Context& c) const;
};

}  // namespace netsplit::kubernetes
