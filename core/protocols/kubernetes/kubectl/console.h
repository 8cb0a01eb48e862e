#pragma once
#include "core/contracts/console.h"

namespace netsplit::kubernetes {

extern const Console kConsole;
/// Queries are answered from the etcd member with the highest revision, even while no API server would answer.
extern const ConsoleCommands kConsoleCommands;

}  // namespace netsplit::kubernetes
