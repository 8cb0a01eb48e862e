#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/hotstuff/server.h"

namespace netsplit::hotstuff {

/// What waits for its three-chain.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const auto& [id, client] : server.waiting) reader.holds({.asker = client, .id = pending_request_id(id)});
  for (const auto& [arrival, item] : server.core.pending.items)
    if (!server.core.is_member(item.command.signer()))
      reader.holds({.asker = item.command.signer(), .id = pending_request_id(item.command->id)});
}

}  // namespace netsplit::hotstuff
