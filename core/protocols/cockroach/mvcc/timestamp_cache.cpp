#include "core/protocols/cockroach/mvcc/timestamp_cache.h"

#include <cassert>
#include <utility>

namespace netsplit::cockroach {

void TimestampCache::Mark::raise(const Mark& other) {
  if (at < other.at) *this = other;
  if (at == other.at && reader != other.reader) reader.reset();
}

TimestampCache::Mark TimestampCache::Page::of(const std::string& key) const {
  const Step* step = steps.last_up_to({key});
  return step ? step->mark : Mark{};
}

void TimestampCache::add(const std::string& key, const std::string& end, const Mark& mark) {
  assert(key < end);
  static constexpr std::size_t kPageSteps = 2048;
  if (mark.at <= low_water) return;
  if (newer.steps.size() >= kPageSteps) {
    low_water.forward(older.highest);
    older = std::exchange(newer, {});
  }
  newer.steps.put({end, newer.of(end)});
  for (Step step{key, newer.of(key)}; step.key != end; step = *newer.steps.after(step)) {
    step.mark.raise(mark);
    newer.steps.put(step);
  }
  newer.highest.forward(mark.at);
}

Timestamp TimestampCache::lowest_write(const std::string& key, TxnId writer) const {
  Mark mark{low_water};
  mark.raise(newer.of(key));
  mark.raise(older.of(key));
  return mark.reader == writer ? mark.at : mark.at.next();
}

}  // namespace netsplit::cockroach
