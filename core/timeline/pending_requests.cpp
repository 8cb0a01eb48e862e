#include "core/timeline/pending_requests.h"

#include <algorithm>

#include "core/protocols/catalog.h"

namespace netsplit {

bool report_pending_requests(const Role& role, PendingRequestReader& reader) {
  const auto roles = catalog();
  return std::any_of(roles.begin(), roles.end(), [&](const RoleEntry& entry) {
    return entry.pending_requests && entry.pending_requests(role, reader);
  });
}

}  // namespace netsplit
