#pragma once
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/kubernetes/messages.h"

namespace netsplit::kubernetes {

/// Digests of the store at each revision, which are enough to check the contents of any cache.
struct StoreHistory {
  using Digests = AppendLog<std::pair<Revision, std::uint64_t>>;
  std::vector<Digests> of_kind = std::vector<Digests>(kKinds);
  std::map<std::pair<Kind, std::string>, Digests> of_node;  ///< For each node: its pods, and its Node.

  /// REQUIRES: changes come in revision order.
  void record(const Change& change);
  /// The digest that a cache with this filter must have at this revision.
  std::uint64_t digest_at(const Filter& filter, Revision revision) const;
};

}  // namespace netsplit::kubernetes
