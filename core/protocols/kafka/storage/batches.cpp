#include "core/protocols/kafka/storage/batches.h"

namespace netsplit::kafka {
namespace {

std::size_t first_ending_after(const AppendLog<Stored>& batches, Offset offset) {
  if (batches.empty() || batches.back().end() <= offset) return batches.size();
  if (batches.back().base <= offset) return batches.size() - 1;  // Most readers are at the end.
  const Stored* at =
      std::partition_point(batches.begin(), batches.end(), [&](const Stored& s) { return s.end() <= offset; });
  return static_cast<std::size_t>(at - batches.begin());
}

}  // namespace

const AppendLog<Stored>& Batches::open(std::size_t pack) const {
  if (opened_.batches.empty() || opened_.pack != pack) {
    opened_.batches = unpack(*packs_[pack].batches);
    opened_.pack = pack;
  }
  return opened_.batches;
}

std::size_t Batches::index_at(Offset offset) const {
  if (packs_.empty() || packs_.back().end <= offset) return packed() + first_ending_after(plain_, offset);
  const Pack* at = std::partition_point(packs_.begin(), packs_.end(), [&](const Pack& p) { return p.end <= offset; });
  const auto pack = static_cast<std::size_t>(at - packs_.begin());
  return std::max(pack * kPerPack + first_ending_after(open(pack), offset), dropped_) - dropped_;
}

AppendLog<Stored> Batches::read(Offset from, Offset to, std::int64_t most_bytes, std::int64_t& bytes) const {
  const std::size_t first = index_at(from);
  const bool all_plain = first >= packed();
  AppendLog<Stored> gathered;
  std::size_t last = first;
  std::int64_t sum = 0;
  for (; last < size(); ++last) {
    const Stored& stored = at(last);
    if (stored.end() > to || (last > first && sum + stored.value.bytes() > most_bytes)) break;
    sum += stored.value.bytes();
    if (!all_plain) gathered.push_back(stored);
  }
  bytes += sum;
  if (all_plain && last > first) return plain_.slice(first - packed(), last - first);
  return gathered;
}

std::size_t Batches::surely_alike(const Batches& other) const {
  if (dropped_ != other.dropped_) return 0;
  std::size_t n = 0;
  while (n < std::min(packs_.size(), other.packs_.size()) && packs_[n].batches == other.packs_[n].batches) ++n;
  return n == 0 ? 0 : n * kPerPack - dropped_;
}

void Batches::push_back(Stored stored) {
  plain_.push_back(std::move(stored));
  if (plain_.size() < kPerPack + kLeftPlain) return;
  packs_.push_back({plain_[kPerPack - 1].end(), Cow<PackedBatches>(pack({plain_.begin(), kPerPack}, cycle_))});
  // A new block, because the old one would keep what is packed alive.
  AppendLog<Stored> rest;
  for (std::size_t i = kPerPack; i < plain_.size(); ++i) rest.push_back(plain_[i]);
  plain_ = std::move(rest);
}

void Batches::truncate(std::size_t n) {
  if (n >= packed()) return plain_.truncate(n - packed());
  const std::size_t pack = (n + dropped_) / kPerPack;
  const std::size_t end = (n + dropped_) % kPerPack;
  const std::size_t begin = pack == 0 ? std::exchange(dropped_, 0) : 0;
  plain_ = open(pack).slice(begin, end - begin);
  packs_.truncate(pack);
  opened_.batches.clear();
}

void Batches::drop_front(std::size_t n) {
  opened_.batches.clear();
  if (n >= packed()) {
    plain_.drop_front(n - packed());
    packs_.clear();
    dropped_ = 0;
    return;
  }
  packs_.drop_front((n + dropped_) / kPerPack);
  dropped_ = (n + dropped_) % kPerPack;
}

bool Batches::operator==(const Batches& other) const {
  if (size() != other.size()) return false;
  if (packs_.empty() && other.packs_.empty()) return plain_ == other.plain_;
  for (std::size_t i = surely_alike(other); i < size(); ++i)
    if (at(i) != other.at(i)) return false;
  return true;
}

void Batches::hash_into(Hasher& h) const {
  h.add(size());
  for (std::size_t i = 0; i < size(); ++i) netsplit::hash_into(h, at(i));
}

/// Once a log packs, its plain batches are freed in time, unless a copy keeps them. Replicas share them, but each replica's disk
/// image keeps about as many more.
std::size_t Batches::footprint() const {
  std::size_t bytes = sizeof(*this) + packs_.footprint() + plain_.footprint();
  if (!packs_.empty())
    for (const Stored& s : plain_)
      bytes += sizeof(Stored) + sizeof(Batch) + s.batch().records.capacity() * sizeof(Records);
  return bytes;
}

}  // namespace netsplit::kafka
