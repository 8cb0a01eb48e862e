#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct PodAutoscaler {
  static constexpr std::string_view kName = "horizontal-pod-autoscaler";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const PodAutoscaler&) const = default;
};

}  // namespace netsplit::kubernetes
