#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct TaintEvictionController {
  static constexpr std::string_view kName = "taint-eviction-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const TaintEvictionController&) const = default;
};

}  // namespace netsplit::kubernetes
