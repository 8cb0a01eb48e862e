#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct QuotaController {
  static constexpr std::string_view kName = "resourcequota-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const QuotaController&) const = default;
};

}  // namespace netsplit::kubernetes
