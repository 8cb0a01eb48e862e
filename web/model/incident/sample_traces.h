#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/protocols/trace_store.h"

namespace netsplit {

struct SampleTrace {
  struct Row {
    std::string title;
    int depth = 0;
    Duration start{};
    Duration duration{};
    bool failed = false;
  };
  std::vector<Row> rows;
  std::size_t more_rows = 0;  ///< Left out.
  Duration length{};
};

/// Of the requests that ended in the last seconds: the slowest of each operation and outcome.
std::vector<SampleTrace> sample_traces(const World& world, std::span<const NodeId> untraced);

}  // namespace netsplit
