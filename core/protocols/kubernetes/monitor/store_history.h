#pragma once
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/kubernetes/messages.h"

namespace netsplit::kubernetes {

/// What the store has held at each revision, as digests: enough to tell whether any cache has what it should.
struct StoreHistory {
  using Digests = AppendLog<std::pair<Revision, std::uint64_t>>;
  std::vector<Digests> of_kind = std::vector<Digests>(kKinds);
  std::map<std::pair<Kind, std::string>, Digests> of_node;  ///< its pods, and itself

  /// REQUIRES: in the order of revisions.
  void record(const Change& change);
  /// That of a cache with this filter.
  std::uint64_t digest_at(const Filter& filter, Revision revision) const;
};

}  // namespace netsplit::kubernetes
