#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/abd/server.h"

namespace netsplit::abd {

/// What waits for a majority.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const auto& [number, task] : server.tasks)
    reader.holds({.asker = task.client, .id = pending_request_id(task.request.id)});
}

}  // namespace netsplit::abd
