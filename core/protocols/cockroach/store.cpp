#include "core/protocols/cockroach/store.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/hash.h"
#include "core/base/prefetch_all.h"

namespace netsplit::cockroach {

Range& RangeTable::open(RangeId id) {
  assert(!has(id));
  if (id >= by_id_.size()) by_id_.resize(id + 1);
  ids_.insert(std::lower_bound(ids_.begin(), ids_.end(), id), id);
  by_id_[id] = Cow<Range>(Range{});
  return by_id_[id].write();
}

void RangeTable::prefetch(RangeId id) const {
  if (!has(id)) return;
  const Range& range = *by_id_[id];
  prefetch_all(range.core);
  prefetch_all(range.state);
  if (range.tenure) {
    prefetch_all(*range.tenure);
    if (const auto& sample = range.tenure->sample; !sample.empty())
      netsplit::prefetch(&sample[static_cast<std::size_t>(range.tenure->requests % sample.size())]);
    netsplit::prefetch(range.core.peers.data());
    netsplit::prefetch(range.tenure->pending.data());
  }
  netsplit::prefetch(range.core.configs.data());
  range.core.disk.snapshot.prefetch();
  if (const auto& log = range.core.disk.log.entries; !log.empty()) netsplit::prefetch(&log.back());
}

void RangeTable::close(RangeId id) {
  if (std::erase(ids_, id) > 0) by_id_[id] = {};
}

void RangeTable::hash_into(Hasher& h) const {
  netsplit::hash_into(h, ids_);
  for (const RangeId id : ids_) netsplit::hash_into(h, *by_id_[id]);
}

std::size_t RangeTable::footprint() const {
  std::size_t bytes = sizeof(*this) + by_id_.size() * sizeof(Cow<Range>);
  for (const RangeId id : ids_) bytes += footprint_of(*by_id_[id]);
  return bytes;
}

void DiskWriter::start(const StoreDisk& found) {
  image.ids_reserved = found.ids_reserved;
  for (const StoreDisk::Write& write : found.writes) put(write.range, write.disk);
}

const raft::Disk* DiskWriter::find(RangeId id) const {
  return id < last.size() && last[id] != 0 ? &image.writes[last[id] - 1].disk : nullptr;
}

void DiskWriter::put(RangeId id, const raft::Disk& disk) {
  if (id >= last.size()) last.resize(id + 1);
  ranges += last[id] == 0 ? 1 : 0;
  image.writes.push_back({id, disk});
  last[id] = static_cast<std::uint32_t>(image.writes.size());
  if (image.writes.size() <= 4 * std::size_t{ranges} + 16) return;
  const AppendLog<StoreDisk::Write> all = std::exchange(image.writes, {});
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (last[all[i].range] != i + 1) continue;
    image.writes.push_back(all[i]);
    last[all[i].range] = static_cast<std::uint32_t>(image.writes.size());
  }
}

}  // namespace netsplit::cockroach
