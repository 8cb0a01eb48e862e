#pragma once
#include <map>
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/controllers/controller.h"
#include "core/protocols/kubernetes/objects/policies.h"

// The HorizontalPodAutoscaler (pkg/controller/podautoscaler/horizontal.go). Once in a period it takes the most replicas that any
// metric asks for, steadies that by its earlier wishes, and limits the step.
// Simplified: the metrics are CPU and memory of whole pods. It finds the target in the cache, and its pods by their owners.
namespace netsplit::kubernetes {

/// What an autoscaler remembers, by the clock that never jumps.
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
  std::vector<Entry> steps;  ///< negative: down

  /// Notes the wish, and gives what may be done about it now. REQUIRES: `current` is within the spec's bounds.
  Verdict normalize(const AutoscalerSpec& spec, std::int64_t current, std::int64_t recommendation, Time now);
  bool operator==(const ScalingHistory&) const = default;
};

struct PodAutoscaler {
  static constexpr std::string_view kName = "horizontal-pod-autoscaler";
  struct Scaler {
    ScalingHistory history;
    Time decided{};
    Uid scaling = 0;  ///< the target of a write whose effect it has not seen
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
