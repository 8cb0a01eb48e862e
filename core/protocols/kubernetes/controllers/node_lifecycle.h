#pragma once
#include <deque>
#include <map>
#include <set>
#include <string>

#include "core/protocols/kubernetes/controllers/controller.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"

// Finds nodes that have gone silent, and taints nodes by their conditions (pkg/controller/nodelifecycle). A heartbeat counts from
// when this process saw it, so a new leader gives every node a whole grace period, and no node's clock matters.
// Simplified: a heartbeat is timed when it arrives, not at the next pass over the nodes. Memory is the only pressure.
namespace netsplit::kubernetes {

struct NodeLifecycleController {
  static constexpr std::string_view kName = "node-controller";
  using Ready = NodeStatus::Ready;
  struct Health {
    std::string zone;
    Time heard{};           ///< The last heartbeat, on the monotonic clock.
    bool reported = false;  ///< The node has a Ready condition.
    bool excluded = false;  ///< The node doesn't count for its zone's health.
    bool silent = false;    ///< At the last pass, it had been silent beyond its grace period.
    bool queued = false;    ///< The node is in its zone's `waiting`.
    Ready ready = Ready::no;
    Ready tainted_as = Ready::yes;  ///< Decides which NoExecute taint it should have; `yes` means none.
    std::set<Key> ready_pods;       ///< Pods still to be marked not ready since the node stopped being ready.
    bool operator==(const Health&) const = default;
  };
  struct Zone {
    enum class State : std::uint8_t { normal, partial_disruption, full_disruption };
    State state = State::normal;
    std::uint64_t size = 0;
    std::uint64_t not_ready = 0;
    Duration every{};  ///< The time between two NoExecute taints; 0 stops tainting.
    Time next{};
    std::deque<std::string> waiting;
    bool operator==(const Zone&) const = default;
  };

  std::map<std::string, Health> nodes;
  std::map<std::string, Zone> zones;
  bool all_down = false;  ///< The control plane is then more likely at fault, so nothing is evicted.

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const NodeLifecycleController&) const = default;

 private:
  void notice_node(const Change& change, Context& c);
  void unqueue(const std::string& name, Health& health);
  void monitor(Context& c);
  void handle_disruption(Context& c);
  void taint_waiting(Context& c);
};

}  // namespace netsplit::kubernetes
