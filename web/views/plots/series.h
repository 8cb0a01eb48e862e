#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/run/run_index.h"
#include "web/views/plots/chart_data.h"

namespace netsplit {

/// What one plot shows.
struct ChartChoice {
  enum class What : std::uint8_t {
    throughput,  ///< users' requests that ended, a second, by outcome
    latency,     ///< their percentiles
    in_flight,   ///< messages
    messages,    ///< sent and dropped, a second
    bill,        ///< what all nodes have cost so far
    cost,        ///< that, for each operation that has ended ok
    field,       ///< what roles and machines describe
    behind,      ///< how far each node's field is behind the furthest node's
  };
  What what = What::throughput;
  std::string path;       ///< of the field
  NodeId node = kNobody;  ///< only this one's; kNobody: all nodes together
  bool operator==(const ChartChoice&) const = default;
};

/// The stretch for which values are gathered, and into how many parts at most it is divided for counting.
struct ChartRange {
  Time from{};
  Time to{};
  std::size_t parts = 120;
};

ChartData gather_chart(const ChartChoice& choice, const Timeline& timeline, const RunIndex& index, ChartRange range);

/// A number that some node describes.
struct FieldName {
  std::string path;
  FieldHistory::Unit unit{};
  std::size_t nodes = 0;  ///< that have it
};
std::vector<FieldName> field_names(const FieldHistory& fields);

/// The plots that fit what this run has, before the reader chooses any.
std::vector<ChartChoice> usual_charts(const Timeline& timeline, const RunIndex& index);

}  // namespace netsplit
