#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct ReplicaSetController {
  static constexpr std::string_view kName = "replicaset-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const ReplicaSetController&) const = default;
};

}  // namespace netsplit::kubernetes
