#include "core/protocols/kubernetes/monitor/store_history.h"

#include <algorithm>

namespace netsplit::kubernetes {
namespace {

void add_digest(StoreHistory::Digests& digests, Revision revision, std::uint64_t difference) {
  digests.push_back({revision, (digests.empty() ? 0 : digests.back().second) + difference});
}

std::uint64_t digest_in(const StoreHistory::Digests& digests, Revision revision) {
  if (!digests.empty() && digests.back().first <= revision) return digests.back().second;
  const auto* later =
      std::partition_point(digests.begin(), digests.end(), [&](const auto& d) { return d.first <= revision; });
  return later == digests.begin() ? 0 : later[-1].second;
}

}  // namespace

void StoreHistory::record(const Change& change) {
  const Object& object = change.object();
  const Kind kind = object.key.kind;
  const std::uint64_t difference = digest_of(change.after) - digest_of(change.before);
  add_digest(of_kind[static_cast<std::size_t>(kind)], change.revision, difference);
  if (kind == Kind::node) add_digest(of_node[{kind, object.key.name}], change.revision, difference);
  if (!object.node.empty())
    add_digest(of_node[{kind, object.node}], change.revision,
               change.before->node.empty() ? digest_of(change.after) : difference);
}

std::uint64_t StoreHistory::digest_at(const Filter& filter, Revision revision) const {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < kKinds; ++i) {
    const auto kind = static_cast<Kind>(i);
    if ((filter.kinds & bit(kind)) == 0) continue;
    if (filter.node.empty() || (kind != Kind::pod && kind != Kind::node))
      sum += digest_in(of_kind[i], revision);
    else if (const auto own = of_node.find({kind, filter.node}); own != of_node.end())
      sum += digest_in(own->second, revision);
  }
  return sum;
}

}  // namespace netsplit::kubernetes
