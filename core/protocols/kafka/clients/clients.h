#pragma once
#include <optional>
#include <string_view>
#include <vector>

#include "core/sim/role.h"

namespace netsplit::kafka {

/// What monitors need of any role that is a client of brokers. Valid as long as the role is.
struct ClientView {
  const std::vector<NodeId>& servers;
  std::string_view group;
  bool ignores_keys = false;  ///< it writes with partitioner.ignore.keys
};
/// Nothing for other roles.
std::optional<ClientView> client_in(const Role& role);

}  // namespace netsplit::kafka
