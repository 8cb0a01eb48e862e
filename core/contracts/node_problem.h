#pragma once
#include <string>

#include "core/base/ids.h"

namespace netsplit {

/// A mistake in the config of one node, found while a family completes its roles.
struct NodeProblem {
  NodeId node = kNobody;
  std::string path;  ///< within the node's config: "files/0/name"
  std::string message;
};

}  // namespace netsplit
