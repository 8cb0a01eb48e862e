#pragma once
#include <string>

#include "core/base/ids.h"

// Zones that nodes are in because of another node's options, and not by a label of their own. The loader needs them before it reads
// groups and faults. A role reports them through RoleEntry::implied_zones.
namespace netsplit {

struct ImpliedZone {
  std::string zone;
  NodeId node = kNobody;  ///< kNobody if the node is in other zones as well, and so outlives this one.
};

}  // namespace netsplit
