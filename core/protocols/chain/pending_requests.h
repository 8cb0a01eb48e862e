#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/chain/server.h"

namespace netsplit::chain {

/// All servers of a chain have the updates on their way to its end. They are counted where they went in, though that one is the last
/// to learn which of them have been answered.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  if (server.chain.head() != server.self) return;
  for (const Server::Pending& pending : server.sent) {
    const Update& update = pending.update;
    reader.holds(
        {.asker = update.client, .id = pending_request_id(update.request.id), .asked = update.asked, .told = true});
  }
}

}  // namespace netsplit::chain
