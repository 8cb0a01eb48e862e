#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/epaxos/server.h"

namespace netsplit::epaxos {

/// What waits for a quorum, for its dependencies, or with its answer for the disk.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const Server::Client& client : server.clients)
    reader.holds({.asker = client.node, .id = pending_request_id(client.id)});
  for (const Server::Held& held : server.held)
    if (const auto* reply = held.message.as<kv::Reply>())
      reader.holds({.asker = held.to, .id = pending_request_id(reply->id)});
}

}  // namespace netsplit::epaxos
