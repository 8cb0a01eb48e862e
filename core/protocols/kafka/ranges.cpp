#include "core/protocols/kafka/ranges.h"

namespace netsplit::kafka {

void Ranges::add(const Records& records) {
  const std::uint64_t source = records.source();
  const std::uint32_t end = records.number + records.count;
  std::uint32_t begin = records.number;
  auto at = ranges.lower_bound({source, begin});
  const auto touches = [&] { return at != ranges.end() && at->first.first == source && at->second <= end; };
  for (; touches() && at->first.second < end; at = ranges.erase(at)) begin = std::min(begin, at->second);
  if (touches())
    at->second = std::min(begin, at->second);
  else
    ranges.emplace_hint(at, std::pair(source, end), begin);
}

void Ranges::remove(const Records& records) {
  add(records);
  const std::uint32_t end = records.number + records.count;
  const auto at = ranges.lower_bound({records.source(), end});
  const std::uint32_t begin = std::exchange(at->second, end);
  if (at->first.second == end) ranges.erase(at);
  if (begin < records.number) ranges.emplace(std::pair(records.source(), records.number), begin);
}

std::pair<std::uint32_t, bool> Ranges::stretch(const Records& records) const {
  const auto at = ranges.lower_bound({records.source(), records.number + 1});
  if (at == ranges.end() || at->first.first != records.source()) return {records.count, false};
  const bool here = at->second <= records.number;
  return {std::min(records.count, (here ? at->first.second : at->second) - records.number), here};
}

std::optional<Records> Ranges::first(const Records& records, bool here) const {
  const auto [count, are_here] = stretch(records);
  if (are_here == here) return records.part(0, 1);
  return count < records.count ? std::optional(records.part(count, 1)) : std::nullopt;
}

}  // namespace netsplit::kafka
