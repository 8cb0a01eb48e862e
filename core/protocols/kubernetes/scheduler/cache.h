#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/protocols/kubernetes/client/cache.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"

// The nodes with their pods, summed up so that an attempt looks at no single pod (pkg/scheduler/backend/cache). All of it follows
// from the objects that it was told of, and no decision depends on the order in which they came.
namespace netsplit::kubernetes::scheduling {

using Slot = std::uint32_t;                 ///< a node's place in `node_infos`
using Numbers = std::vector<std::int64_t>;  ///< by slot, or by domain

struct PodInfo {
  Ref pod;
  Uid uid = 0;
  std::int64_t priority = 0;
  Resources requests;
  Resources non_zero;  ///< with 100m and 200Mi for a container that requests nothing: for scores alone
};
PodInfo pod_info_of(const Ref& pod);

struct NodeInfo {
  Frozen<std::string> name;
  Ref node;                 ///< empty while only pods name it
  bool restricted = false;  ///< cordoned or tainted
  Resources allocatable;
  std::int64_t most_pods = 0;
  Resources requested;
  Resources non_zero;
  std::vector<PodInfo> pod_infos;   ///< by uid
  std::vector<PodInfo> nominees;  ///< wait for victims to leave
};

/// Pods that no selector tells apart, with the same affinities.
struct PodClass {
  struct Share {
    Slot slot = 0;
    std::int32_t pods = 0;
  };
  Ref sample;
  std::vector<Share> shares;  ///< by slot
};

/// The values of a label of nodes, numbered from 1. Domain 0 has the nodes without that label.
struct Topology {
  std::vector<std::uint32_t> domain;  ///< by slot
  std::size_t size = 1;
};

struct ImageState {
  Numbers bytes;  ///< by slot, as far as it goes
  std::int64_t nodes = 0;
};

struct NodeIndex {
  std::vector<NodeInfo> node_infos;
  std::map<std::string, Slot> slots;
  std::vector<Slot> vacant;
  std::map<std::uint64_t, PodClass> pod_classes;                    ///< by a hash of what they share
  std::map<std::uint64_t, std::set<std::uint64_t>> labelled;  ///< cohorts, by the hash of a label
  std::set<std::uint64_t> with_affinities;
  std::map<std::int64_t, std::int64_t> priorities;  ///< how many pods have each
  std::map<std::string, ImageState> images;
  // Worked out when they are asked for.
  std::vector<Slot> known_order;
  std::map<std::string, Topology> topologies;
  std::map<std::uint64_t, Numbers> affinity_score_cache;
  std::map<std::uint64_t, Selector> services;

  /// An empty `node` removes it.
  void set_node(const std::string& name, const Ref& node);
  void add(const Ref& pod, const std::string& node);
  /// Nothing happens if it is not there.
  void remove(Uid pod, const std::string& node);
  /// Either name may be empty.
  void nominate(const Ref& pod, const std::string& from, const std::string& to);
  /// Takes in a change of a node, of a service, or of a pod that is bound.
  void notice(const Change& change);

  /// Null unless that node exists.
  const NodeInfo* find(const std::string& name) const;
  Slot slot_of(const NodeInfo& info) const { return static_cast<Slot>(&info - node_infos.data()); }
  /// The nodes that exist: one of each zone in turn.
  const std::vector<Slot>& order();
  const Topology& topology(const std::string& key);
  /// By slot: -1 where the selector or the required node affinity keeps the pod out, or else the sum of its preferred terms.
  /// Leaves `only_node` aside.
  const Numbers& affinity_scores(const Placement& placement);
  /// Of all namespaces.
  std::vector<const PodClass*> selected(const Selector& selector) const;
  /// What the default constraints spread: the pods that share its services and its controller.
  Selector default_selector(const Object& pod, const Cache& cache);
  /// Bounds what it has worked out. Ends the life of what `topology` and `affinity_scores` gave.
  void trim();

  // For scheduler_cache.cpp.
  Slot slot_for(const std::string& name);
  void vacate(Slot slot);
  void count(const PodInfo& pod_info, Slot slot, int sign);
  void forget_layout();
};

}  // namespace netsplit::kubernetes::scheduling
