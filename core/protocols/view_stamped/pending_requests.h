#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/view_stamped/server.h"

namespace netsplit::view_stamped {

/// What waits for a quorum.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const auto& [id, client] : server.waiting) reader.holds({.asker = client, .id = pending_request_id(id)});
}

}  // namespace netsplit::view_stamped
