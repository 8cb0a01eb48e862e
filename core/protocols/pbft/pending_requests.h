#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/pbft/server.h"

namespace netsplit::pbft {

/// What waits for a quorum.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const auto& [id, client] : server.clients) reader.holds({.asker = client, .id = pending_request_id(id)});
  for (const auto& [arrival, w] : server.core.waiting)
    if (!server.config.is_member(w.request.signer()))
      reader.holds({.asker = w.request.signer(), .id = pending_request_id(w.request->id), .told = true});
}

}  // namespace netsplit::pbft
