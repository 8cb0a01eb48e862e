#pragma once
#include "core/contracts/happening.h"
#include "core/sim/role.h"

namespace netsplit::kubernetes {

/// What the latest event meant for messages that the pods of a node have published. Null for another role.
const queue::Happenings* published_by_pods(const Role& role);

}  // namespace netsplit::kubernetes
