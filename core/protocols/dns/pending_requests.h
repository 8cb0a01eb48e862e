#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/dns/dns.h"

namespace netsplit::dns {

/// Questions that wait for the name server above.
inline void report_pending_requests(const Resolver& resolver, PendingRequestReader& reader) {
  for (std::size_t i = 0; i < resolver.waiting.size(); ++i) reader.holds({});
}

}  // namespace netsplit::dns
