#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/zab/server.h"

namespace netsplit::zab {

/// What waits for its commit, or for a sync.
inline void report_pending_requests(const Server& server, PendingRequestReader& reader) {
  for (const AppendLog<Server::Waiting>* queue : {&server.submitted, &server.syncing})
    for (const Server::Waiting& w : *queue)
      if (const auto asked = pending_request_of(w.request)) reader.holds({.asker = w.client, .id = asked->id});
}

}  // namespace netsplit::zab
