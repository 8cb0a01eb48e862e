#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct NodeLifecycleController {
  static constexpr std::string_view kName = "node-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const NodeLifecycleController&) const = default;
};

}  // namespace netsplit::kubernetes
