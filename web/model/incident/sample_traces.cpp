#include "web/model/incident/sample_traces.h"

#include <algorithm>
#include <map>
#include <utility>

#include "web/model/trace_search/waterfall.h"

namespace netsplit {

std::vector<SampleTrace> sample_traces(const World& world, std::span<const NodeId> untraced) {
  using namespace trace_search;
  constexpr std::size_t kMostSpans = 5'000;
  constexpr std::size_t kMostTraces = 4;
  constexpr std::size_t kMostRows = 14;
  constexpr Duration kRecent = 4s;
  const TraceStoreReader* reader = trace_store_of(world);
  if (!reader) return {};
  const TraceSnapshot snapshot = reader->read(world, kMostSpans);
  std::map<std::pair<bool, std::string>, std::uint32_t> slowest;
  for (std::uint32_t i = 0; i < snapshot.spans.size(); ++i) {
    const ObservedSpan& root = snapshot.spans[i];
    if (root.parent != kNone || !root.truth.has_duration ||
        root.truth.start + root.truth.duration < world.now() - kRecent ||
        std::count(untraced.begin(), untraced.end(), root.node) > 0)
      continue;
    std::uint32_t& known = slowest.try_emplace({!root.truth.failed, title_of(snapshot, i)}, i).first->second;
    if (root.truth.duration > snapshot.spans[known].truth.duration) known = i;
  }
  std::vector<SampleTrace> traces;
  for (const auto& [kind, root] : slowest) {
    if (traces.size() == kMostTraces) break;
    const Waterfall waterfall = waterfall_of(snapshot, root, true, world, world.now());
    SampleTrace& trace = traces.emplace_back();
    trace.length = waterfall.length;
    for (const Waterfall::Row& row : waterfall.rows)
      if (trace.rows.size() < kMostRows)
        trace.rows.push_back(
            {title_of(snapshot, row.span), row.depth, row.start, row.duration, snapshot.spans[row.span].truth.failed});
    trace.more_rows = waterfall.rows.size() - trace.rows.size();
  }
  return traces;
}

}  // namespace netsplit
