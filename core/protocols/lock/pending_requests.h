#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/lock/client.h"
#include "core/protocols/lock/server.h"

namespace netsplit::lock {

/// It remembers nobody who has asked in vain: they come again until it is their turn.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  const Time now = server.config.clock == ServerConfig::Clock::wall ? reader.wall() : reader.elapsed();
  if (server.lease.holder != kNobody || now < server.closed_until) reader.is_taken(server.lease.holder);
}

inline void report_pending_requests(const Client& client, PendingRequestReader& reader) {
  if (client.stage == Client::Stage::asking) reader.awaits(client.config.lock, client.attempt, false);
}

}  // namespace netsplit::lock
