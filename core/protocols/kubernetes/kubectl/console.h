#pragma once
#include "core/contracts/console.h"

namespace netsplit::kubernetes {

/// Queries are answered from the etcd member with the highest revision, even while no API server would answer.
extern const Console kConsole;

}  // namespace netsplit::kubernetes
