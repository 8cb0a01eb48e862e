#include "core/protocols/kafka/ranges.h"

namespace netsplit::kafka {

void Ranges::add(const Records& records) {
  std::vector<Range>& ranges = by_source[records.source()];
  Range fresh{records.number, records.number + records.count};
  const auto from =
      std::partition_point(ranges.begin(), ranges.end(), [&](const Range& r) { return r.second < fresh.first; });
  auto to = from;
  for (; to != ranges.end() && to->first <= fresh.second; ++to)
    fresh = {std::min(fresh.first, to->first), std::max(fresh.second, to->second)};
  if (from == to) return static_cast<void>(ranges.insert(from, fresh));
  *from = fresh;
  ranges.erase(from + 1, to);
}

void Ranges::remove(const Records& records) {
  add(records);
  std::vector<Range>& ranges = by_source[records.source()];
  auto at =
      std::partition_point(ranges.begin(), ranges.end(), [&](const Range& r) { return r.second <= records.number; });
  const Range whole = *at;
  at = ranges.erase(at);
  if (records.number + records.count < whole.second)
    at = ranges.insert(at, {records.number + records.count, whole.second});
  if (whole.first < records.number) ranges.insert(at, {whole.first, records.number});
}

std::pair<std::uint32_t, bool> Ranges::stretch(const Records& records) const {
  const auto known = by_source.find(records.source());
  if (known == by_source.end()) return {records.count, false};
  const std::vector<Range>& ranges = known->second;
  const auto at =
      std::partition_point(ranges.begin(), ranges.end(), [&](const Range& r) { return r.second <= records.number; });
  if (at == ranges.end()) return {records.count, false};
  const bool here = at->first <= records.number;
  return {std::min(records.count, (here ? at->second : at->first) - records.number), here};
}

std::optional<Records> Ranges::first(const Records& records, bool here) const {
  const auto [count, are_here] = stretch(records);
  if (are_here == here) return records.part(0, 1);
  return count < records.count ? std::optional(records.part(count, 1)) : std::nullopt;
}

}  // namespace netsplit::kafka
