#pragma once
#include <map>

#include "core/timeline/timeline.h"
#include "web/model/draw/part_graph.h"

namespace netsplit {

/// What went over a line in the last second: calls where the caller counts them, and otherwise messages.
struct LineTraffic {
  bool counts_calls = false;
  double per_second = 0;
  double failed = 0;  ///< the share of finished calls that failed after all their attempts
  double lost = 0;    ///< the share of messages that were dropped

  bool is_bad() const { return failed > 0 || lost > 0; }
  std::string rate_words() const;
  /// Empty if all is well.
  std::string error_words() const;
};

/// Measures the lines of one graph.
class PartTraffic {
 public:
  /// One for each line. Parts that talk without a line, such as a scraper and its targets, get one.
  std::vector<LineTraffic> measure(const Timeline& timeline, PartGraph& graph);

 private:
  void count_calls(const Timeline& timeline, const PartGraph& graph, std::vector<LineTraffic>& lines);

  /// For each node and group of counters in its description, the box that is called. A node that is down describes none.
  std::map<std::pair<NodeId, std::string>, std::size_t> callees_;
};

}  // namespace netsplit
