#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct StatefulSetController {
  static constexpr std::string_view kName = "statefulset-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const StatefulSetController&) const = default;
};

}  // namespace netsplit::kubernetes
