#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct DaemonSetController {
  static constexpr std::string_view kName = "daemonset-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const DaemonSetController&) const = default;
};

}  // namespace netsplit::kubernetes
