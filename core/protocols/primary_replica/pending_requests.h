#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/primary_replica/proxy.h"
#include "core/protocols/primary_replica/server.h"

namespace netsplit::primary_replica {

/// Writes that wait for the disk and for replicas.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const Server::Waiting& w : server.waiting)
    reader.holds({.asker = w.caller.node, .id = pending_request_id(w.id)});
}

/// Of each session it knows the last request, and not whether that was answered.
inline void report_pending_requests(const Proxy& proxy, PendingRequestReader& reader) {
  for (const Proxy::Session& session : proxy.sessions) {
    const std::uint64_t id = pending_request_id(session.request.id);
    reader.holds({.asker = session.client, .id = id, .told = true});
    reader.awaits(session.asked, id, session.hops > 0);
  }
}

}  // namespace netsplit::primary_replica
