#pragma once
#include <string>

#include "core/base/ids.h"

namespace netsplit {

/// A mistake in the config of one node, found while a family completes its roles.
struct NodeProblem {
  NodeId node = kNobody;
  std::string path;     ///< within the node's config: "files/0/name"
  std::string message;  ///< "#3" stands for the name of node 3, unless it quotes a file.
  bool quotes_file = false;
};

}  // namespace netsplit
