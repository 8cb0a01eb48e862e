#pragma once
#include "core/contracts/pending_request.h"
#include "core/sim/role.h"

namespace netsplit {

/// Reports the requests that a role holds and those that it waits for. False if its family does not report them.
bool report_pending_requests(const Role& role, PendingRequestReader& reader);

}  // namespace netsplit
