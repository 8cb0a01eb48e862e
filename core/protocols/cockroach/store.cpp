#include "core/protocols/cockroach/store.h"

#include "core/base/prefetch_all.h"

namespace netsplit::cockroach {

void prefetch_range(const Ranges& ranges, RangeId id) {
  const Range* found = ranges.find(id);
  if (!found) return;
  const Range& range = *found;
  prefetch_all(range.core);
  prefetch_all(range.state);
  if (range.lease_state) {
    prefetch_all(*range.lease_state);
    if (const auto& sample = range.lease_state->sample; !sample.empty())
      prefetch(&sample[static_cast<std::size_t>(range.lease_state->requests % sample.size())]);
    prefetch(range.core.peers.data());
    prefetch(range.lease_state->pending.data());
  }
  prefetch(range.core.configs.data());
  range.core.disk.snapshot.prefetch();
  if (const auto& log = range.core.disk.log.entries; !log.empty()) prefetch(&log.back());
}

}  // namespace netsplit::cockroach
