#include "core/protocols/cockroach/timestamp_cache.h"

#include <cassert>
#include <iterator>

namespace netsplit::cockroach {

void TimestampCache::Mark::raise(const Mark& other) {
  if (at < other.at) *this = other;
  if (at == other.at && reader != other.reader) reader.reset();
}

TimestampCache::Mark TimestampCache::Page::of(const std::string& key) const {
  const auto after = steps.upper_bound(key);
  return after == steps.begin() ? Mark{} : std::prev(after)->second;
}

void TimestampCache::add(const std::string& key, const std::string& end, const Mark& mark) {
  assert(key < end);
  static constexpr std::size_t kPageSteps = 2048;
  if (mark.at <= low_water) return;
  if (newer.steps.size() >= kPageSteps) {
    low_water.forward(older.highest);
    older = std::exchange(newer, {});
  }
  const auto last = newer.steps.emplace(end, newer.of(end)).first;
  for (auto step = newer.steps.emplace(key, newer.of(key)).first; step != last; ++step) step->second.raise(mark);
  newer.highest.forward(mark.at);
}

Timestamp TimestampCache::lowest_write(const std::string& key, TxnId writer) const {
  Mark mark{low_water};
  mark.raise(newer.of(key));
  mark.raise(older.of(key));
  return mark.reader == writer ? mark.at : mark.at.next();
}

}  // namespace netsplit::cockroach
