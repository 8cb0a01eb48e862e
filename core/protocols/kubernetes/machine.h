#pragma once
#include <string>

#include "core/protocols/kubernetes/image.h"
#include "core/protocols/kubernetes/reflector.h"

namespace netsplit::kubernetes {

/// What a node is, for its kubelet and for its containers.
struct Machine {
  ConnectionConfig api;
  Resources allocatable{4000, 8192 * kMebibyte};
  std::int64_t most_pods = 110;
  Labels labels;  ///< its own, and those of its name, zone and region
  // From the rest of the scenario.
  std::string name;
  Images images;
  void options(Options& o);
  bool operator==(const Machine&) const = default;
};

}  // namespace netsplit::kubernetes
