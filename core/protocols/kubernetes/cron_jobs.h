#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct CronJobController {
  static constexpr std::string_view kName = "cronjob-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const CronJobController&) const = default;
};

}  // namespace netsplit::kubernetes
