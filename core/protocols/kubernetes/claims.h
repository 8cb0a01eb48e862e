#pragma once
#include "core/base/label.h"

namespace netsplit::kubernetes {

inline constexpr Label kOnePodForEachIdentity{
    "One Pod For Each Identity", "Two pods of one name ran at once",
    told_as("No two pods of a StatefulSet that have the same name run at the same time.")};
inline constexpr Label kBudgetKept{"Disruption Budget Kept", "Evictions broke a disruption budget",
                                   told_as("Evictions never take more pods than their disruption budget allows.")};
inline constexpr Label kNoLostUpdate{
    "No Update Lost", "An update overwrote one that it had not seen",
    told_as("An update that names a resourceVersion is stored only if the object still has that version.")};
inline constexpr Label kCachesTellTheTruth{
    "Caches Match The Store", "A cache holds what the store never held",
    told_as("A watched cache may be old, but it has exactly what the store had at the cache's revision.")};
inline constexpr Label kNoSurplusPods{"No Surplus Pods", "A controller made pods twice",
                                      told_as("A ReplicaSet makes no pod beyond its replicas. The verdict is unknown "
                                              "if only a write that timed out, or another leader's, explains one.")};
inline constexpr Label kRolloutKeepsAvailable{
    "Rollout Keeps Its Bounds", "A rollout took down too many pods",
    told_as("A Deployment takes no more available pods away than maxUnavailable allows. The verdict is unknown if only "
            "a write that timed out, or another leader's, explains that it did.")};
inline constexpr Label kRolledOut{
    "Rolled Out", "A rollout did not finish",
    told_as("By a deadline, every Deployment, StatefulSet and DaemonSet has all its pods, updated and available.")};

}  // namespace netsplit::kubernetes
