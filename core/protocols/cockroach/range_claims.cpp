#include "core/protocols/cockroach/range_claims.h"

#include <algorithm>
#include <array>
#include <limits>

#include "core/protocols/cockroach/node.h"

namespace netsplit::cockroach {

std::span<const Label* const> RangeMonitor::claims() {
  static constexpr std::array<const Label*, 3> kClaims{&kOneLeaseholder, &kKeysCoveredOnce, &kClosedMeansClosed};
  return kClaims;
}

void RangeMonitor::observe(NodeId changed, const Role& role, Time, std::vector<Finding>& findings) {
  const auto* node = role.as<Node>();
  if (!node || node->range_deeds.empty()) return;
  const std::pair event(node->life, node->events);
  if (std::exchange(events[changed], event) == event) return;
  OfCluster& cluster = clusters[node->config.members.front()];
  if (cluster.ends.empty())
    for (const RangeState& range : first_ranges(node->config))
      cluster.ends[range.where.span.key] = range.where.span.end;
  for (const RangeDeed& deed : node->range_deeds) {
    const std::size_t highest = std::max(deed.range, deed.parts.empty() ? 0 : deed.parts.back().id);
    if (highest >= cluster.ranges.size()) cluster.ranges.resize(highest + 1);
    Seen& seen = cluster.ranges[deed.range];
    const auto name = [&] { return "r" + std::to_string(deed.range); };
    if (deed.kind == RangeDeed::Kind::served) {
      if (deed.number < seen.sequence || (deed.number == seen.sequence && changed != seen.server)) {
        findings.push_back({&kOneLeaseholder, called(changed) + " serves " + name() + " under lease " +
                                                  std::to_string(deed.number) + ", after " + called(seen.server) +
                                                  " has taken its keys over"});
        continue;
      }
      seen.sequence = deed.number;
      seen.server = changed;
    } else if (deed.kind == RangeDeed::Kind::closed) {
      seen.closed.forward(deed.timestamp);
    } else if (deed.kind == RangeDeed::Kind::wrote) {
      if (deed.number <= seen.written) continue;
      seen.written = deed.number;
      if (deed.timestamp <= seen.closed)
        findings.push_back({&kClosedMeansClosed, called(changed) + " applies a write at " +
                                                     std::to_string(deed.timestamp.wall / ms(1)) + " ms to " + name() +
                                                     ", which has closed " + std::to_string(seen.closed.wall / ms(1)) +
                                                     " ms"});
    } else if (deed.number > seen.reshaped) {
      seen.reshaped = deed.number;
      reshape(cluster, deed, findings);
    }
  }
}

void RangeMonitor::reshape(OfCluster& cluster, const RangeDeed& deed, std::vector<Finding>& findings) {
  const Descriptor& left = deed.parts.front();
  const Descriptor& right = deed.parts.back();
  Seen& stays = cluster.ranges[left.id];
  Seen& other = cluster.ranges[right.id];
  auto& ends = cluster.ends;
  ends[left.span.key] = left.span.end;
  if (deed.kind == RangeDeed::Kind::split) {
    ends[right.span.key] = right.span.end;
    other.closed.forward(stays.closed);
  } else {
    ends.erase(right.span.key);
    stays.closed.forward(other.closed);
    other.sequence = std::numeric_limits<std::uint64_t>::max();
    other.server = left.leaseholder;
  }
  for (auto at = ends.find(left.span.key); at != ends.end() && at->first <= right.span.key; ++at) {
    const std::string next = std::next(at) == ends.end() ? "" : std::next(at)->first;
    if (at->second != next)
      findings.push_back({&kKeysCoveredOnce, "after a change of r" + std::to_string(left.id) + ", a range has " +
                                                 span_text({at->first, at->second}) + ", but its place is " +
                                                 span_text({at->first, next})});
  }
}

}  // namespace netsplit::cockroach
