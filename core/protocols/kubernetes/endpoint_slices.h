#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct EndpointSliceController {
  static constexpr std::string_view kName = "endpoint-slice-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const EndpointSliceController&) const = default;
};

}  // namespace netsplit::kubernetes
