#pragma once
#include "core/protocols/kubernetes/controller.h"

namespace netsplit::kubernetes {

struct GarbageCollector {
  static constexpr std::string_view kName = "garbage-collector";
  void notice(const Change&, Context&) {}
  void sync(const Key&, Context&) {}
  bool operator==(const GarbageCollector&) const = default;
};

}  // namespace netsplit::kubernetes
