#pragma once
#include <map>
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/controllers/controller.h"
#include "core/protocols/kubernetes/objects/policies.h"

// The HorizontalPodAutoscaler (pkg/controller/podautoscaler/horizontal.go). Once a period it takes the most replicas that any
// metric asks for, stabilizes that with its earlier recommendations, and limits the step.
// Simplified: the metrics are CPU and memory of whole pods. It finds the target in the cache, and its pods by their owners.
namespace netsplit::kubernetes {

/// An autoscaler's recent recommendations and steps, on the monotonic clock.
struct ScalingHistory {
  struct Entry {
    Time at{};
    std::int64_t pods = 0;
    bool operator==(const Entry&) const = default;
  };
  struct Verdict {
    std::int64_t replicas = 0;
    std::string_view reason;
  };

  std::vector<Entry> recommendations;
  std::vector<Entry> steps;  ///< Negative for a scale-down.

  /// Records the recommendation, and returns the replicas allowed now. REQUIRES: `current` is within the spec's bounds.
  Verdict normalize(const AutoscalerSpec& spec, std::int64_t current, std::int64_t recommendation, Time now);
  bool operator==(const ScalingHistory&) const = default;
};

struct PodAutoscaler {
  static constexpr std::string_view kName = "horizontal-pod-autoscaler";
  struct Scaler {
    ScalingHistory history;
    Time decided{};
    Uid scaling = 0;  ///< The target of a scale request whose effect is not in the cache yet.
    std::int64_t asked = 0;
    bool operator==(const Scaler&) const = default;
  };

  std::map<Key, Scaler> scalers;
  std::int64_t rescales = 0;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const PodAutoscaler&) const = default;
};

}  // namespace netsplit::kubernetes
