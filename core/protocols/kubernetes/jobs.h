#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct JobController {
  static constexpr std::string_view kName = "job-controller";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const JobController&) const = default;
};

}  // namespace netsplit::kubernetes
