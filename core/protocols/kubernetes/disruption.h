#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct DisruptionController {
  static constexpr std::string_view kName = "disruption-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const DisruptionController&) const = default;
};

}  // namespace netsplit::kubernetes
