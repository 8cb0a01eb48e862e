#pragma once
#include "core/contracts/console.h"

namespace netsplit::kubernetes {

/// Lines are answered from the member of etcd that is furthest on, also while no API server would answer.
extern const Console kConsole;

}  // namespace netsplit::kubernetes
