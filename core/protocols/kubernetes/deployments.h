#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct DeploymentController {
  static constexpr std::string_view kName = "deployment-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const DeploymentController&) const = default;
};

}  // namespace netsplit::kubernetes
