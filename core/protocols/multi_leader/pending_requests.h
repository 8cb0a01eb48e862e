#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/multi_leader/server.h"

namespace netsplit::multi_leader {

/// Writes that wait for the disk.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const Server::Answer& answer : server.answers)
    reader.holds({.asker = answer.to, .id = pending_request_id(answer.reply.id)});
}

}  // namespace netsplit::multi_leader
