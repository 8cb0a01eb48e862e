#include "core/protocols/aurora/volume.h"

#include <algorithm>

namespace netsplit::aurora {
namespace {

constexpr std::size_t kMostEarly = 100'000;

}  // namespace

std::uint32_t bytes_of(const Records& records) {
  // A real record holds only the difference, so the length of a list doesn't count.
  std::size_t bytes = 0;
  for (const Redo& record : records) bytes += 48 + record.row->key.size();
  return static_cast<std::uint32_t>(bytes);
}

const Copy* find_copy(std::span<const Copy> copies, NodeId node, std::uint64_t identity) {
  for (const Copy& copy : copies)
    if (copy.node == node && copy.identity == identity) return &copy;
  return nullptr;
}

bool Membership::learn(const Membership& other) {
  if (other.copies.empty()) return false;
  const bool settled = other.epoch == epoch && other.earlier.empty() && !earlier.empty();
  if (!copies.empty() && other.epoch <= epoch && !settled) return false;
  *this = other;
  return true;
}

std::vector<NodeId> Membership::nodes() const {
  std::vector<NodeId> all;
  all.reserve(copies.size());
  for (const Copy& copy : copies) all.push_back(copy.node);
  return all;
}

bool Volume::admits(const Volume& other) const {
  if (other.appointment < appointment || other.membership.epoch < membership.epoch) return false;
  return other.epoch > epoch || (other.epoch == epoch && other.owner == owner);
}

Lsn Volume::surviving(Lsn lsn) const {
  for (auto range = truncated.rbegin(); range != truncated.rend() && lsn <= range->through; ++range)
    if (lsn > range->after) return range->after;
  return lsn;
}

std::size_t Chain::count_to(Lsn lsn) const {
  const Redo* above = std::partition_point(log.begin(), log.end(), [&](const Redo& r) { return r.lsn <= lsn; });
  return static_cast<std::size_t>(above - log.begin());
}

Lsn Chain::last_cpl(Lsn at_most) const {
  for (std::size_t i = count_to(at_most); i-- > 0;)
    if (log[i].cpl) return log[i].lsn;
  return floor;
}

bool Chain::reaches(Lsn lsn) const {
  const std::size_t count = count_to(lsn);
  return lsn == (count == 0 ? floor : log[count - 1].lsn);
}

Records Chain::between(Lsn after, Lsn through, std::size_t most) const {
  if (through <= after) return {};
  const std::size_t first = count_to(after);
  return log.slice(first, std::min(most, count_to(through) - first));
}

void Chain::take(const Records& records, Early& early) {
  for (const Redo& record : records) {
    if (record.previous == end())
      log.push_back(record);
    else if (record.previous > end() && early.size() < kMostEarly)
      early.emplace(record.previous, record);
  }
  for (auto next = early.begin(); next != early.end() && next->first <= end(); next = early.erase(next))
    if (next->first == end()) log.push_back(next->second);
}

void Chain::drop_to(Lsn lsn) {
  const std::size_t count = count_to(lsn);
  if (count == 0) return;
  floor = log[count - 1].lsn;
  log.drop_front(count);
}

const Volume& newest_of(std::span<const Extent> extents) {
  const Volume* newest = &*extents.front().volume;
  for (const Extent& extent : extents)
    if (newest->epochs() < extent.volume->epochs()) newest = &*extent.volume;
  return *newest;
}

Recovered recover(std::span<const Extent> extents) {
  const Volume& newest = newest_of(extents);
  Recovered found{.truncated = newest.truncated};
  // Nobody writes before a write quorum has its epoch: this volume is new.
  if (newest.epoch == 0) return found;
  for (const Extent& extent : extents) {
    found.vcl = std::max(found.vcl, newest.surviving(extent.scl));
    found.vdl = std::max(found.vdl, newest.surviving(extent.cpl));
  }
  while (!found.truncated.empty() && found.truncated.back().after >= found.vdl) found.truncated.pop_back();
  found.truncated.push_back({found.vdl, std::max(found.vdl, newest.base()) + kAllocationLimit});
  return found;
}

}  // namespace netsplit::aurora
