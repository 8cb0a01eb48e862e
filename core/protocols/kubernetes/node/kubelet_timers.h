#pragma once
#include <array>

#include "core/base/label.h"
#include "core/base/time.h"

// The timers of a node, and the periods that a kubelet has no setting for.
namespace netsplit::kubernetes {

inline constexpr Label kKubeletReturns{"kubelet starts"};
inline constexpr Label kNodeHeartbeat{"node heartbeat"};
inline constexpr Label kNodeStatusDue{"node status"};
inline constexpr Label kKubeletRateLimit{"kubelet rate limit"};
inline constexpr Label kEvictionCheck{"eviction check"};
/// In the order of PodWorker::Due. A timer's key is the pod's uid.
inline constexpr std::array kPodTimers{Label{"image pull"},   Label{"container back-off"}, Label{"process listens"},
                                       Label{"process ends"}, Label{"process hangs"},      Label{"memory limit"},
                                       Label{"probe"},        Label{"preStop hook"},       Label{"grace period"},
                                       Label{"pod status"}};

inline constexpr Duration kPodStatusPeriod = 10s;  ///< For repeating failed writes, and correcting what others wrote.
inline constexpr Duration kShortestGrace = 1s;     ///< For evictions and forced deletions.

}  // namespace netsplit::kubernetes
