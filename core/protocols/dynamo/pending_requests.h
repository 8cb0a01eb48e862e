#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/dynamo/server.h"
#include "core/protocols/dynamo/shopper.h"

namespace netsplit::dynamo {

/// What waits for a quorum.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const auto& [number, task] : server.tasks)
    if (!task.told)
      reader.holds(
          {.asker = task.caller.client, .id = pending_request_id(task.request.id), .asked = task.caller.through});
}

inline void report_pending_requests(const Shopper& shopper, PendingRequestReader& reader) {
  if (shopper.asking) reader.awaits(kNobody, pending_request_id({shopper.session.id, shopper.session.number}), false);
}

}  // namespace netsplit::dynamo
