#include "web/model/incident/sample_traces.h"

#include <algorithm>
#include <map>
#include <utility>

#include "web/model/trace_search/waterfall.h"

namespace netsplit {

std::vector<SampleTrace> sample_traces(const World& world) {
  using namespace trace_search;
  constexpr std::size_t kMostSpans = 5'000;
  constexpr std::size_t kMostTraces = 4;
  constexpr std::size_t kMostRows = 14;
  constexpr Duration kRecent = 6s;
  const TraceStoreReader* reader = trace_store_of(world);
  if (!reader) return {};
  const TraceSnapshot snapshot = reader->read(world, kMostSpans);
  std::map<std::pair<bool, std::string>, Hit> slowest;
  for (const Hit& hit : find_traces(snapshot, {.text = {}, .truth = true}).hits) {
    if (snapshot.spans[hit.span].truth.start < world.now() - kRecent) continue;
    Hit& known = slowest.try_emplace({!hit.failed, title_of(snapshot, hit.span)}, hit).first->second;
    if (hit.duration > known.duration) known = hit;
  }
  std::vector<SampleTrace> traces;
  for (const auto& [kind, hit] : slowest) {
    if (traces.size() == kMostTraces) break;
    const Waterfall waterfall = waterfall_of(snapshot, hit.span, true, world, world.now());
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
