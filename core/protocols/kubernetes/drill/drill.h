#pragma once
#include <string_view>

#include "core/protocols/drill.h"
#include "core/protocols/kubernetes/health/inventory.h"

// The faults that a cluster's workloads meet in ordinary operation. The manual lists them, and what counts as a finding.
namespace netsplit::kubernetes::drills {

extern const Drill kDrill;

inline constexpr std::string_view kLoseNode = "lose a node";
inline constexpr std::string_view kLoseZone = "lose a zone";
inline constexpr std::string_view kDrain = "drain a node";
inline constexpr std::string_view kRollout = "roll out a workload";
inline constexpr std::string_view kRestart = "restart a pod";
inline constexpr std::string_view kSlowDependency = "a slow dependency";
inline constexpr std::string_view kMoreLoad = "three times the load";
/// Of the names of the clients that bring that load.
inline constexpr std::string_view kMoreClientsPrefix = "drill-load";

inline constexpr Duration kSlowFor = 1min;
/// What a container without a readiness probe is taken to need until it listens.
inline constexpr Duration kUnprobedStart = 15s;
/// Spring Boot's endpoint that asks every dependency.
inline constexpr std::string_view kDeepProbePath = "/actuator/health";

/// The objects of a cluster at one moment.
struct Snapshot {
  const Cache* store = nullptr;
  Images images;
  health::Inventory inventory;
  std::vector<NodeId> machines;  ///< The worker nodes that run.
  NodeId kubectl = kNobody;

  explicit Snapshot(const World& world);
  /// Null if the workload has none.
  const Object* autoscaler_of(const Object& workload) const;
  /// The `minReplicas` of its autoscaler, or else its replicas.
  std::int64_t fewest_pods(const Object& workload) const;
};

/// The pointer to the first entry of the scenario's nodes with this role; empty if there is none.
std::string entry_with_role(std::string_view scenario, std::string_view role);

// setup.cpp
void assume_programs(const WorldSpec& spec, DrillSetup& setup);
void prepare(const WorldSpec& spec, DrillSetup& setup);
// faults.cpp
void list_faults(const DrillSubject& subject, std::vector<DrillFault>& faults);
// weaknesses.cpp
Drill::Judgement judge(const DrillSubject& subject, const Harm& harm, std::vector<Weakness>& weaknesses);

}  // namespace netsplit::kubernetes::drills
