#pragma once
#include <cstdint>
#include <vector>

#include "web/model/nodes/replica_logs.h"
#include "web/views/scene/paint/paint.h"

namespace netsplit {

/// The copies of a replicated log below the nodes, one row each, with equal positions in one column.
class LogCard {
 public:
  /// Looks at the run again if it has changed. Returns what is left of the stage for the nodes.
  Box follow(const StageContext& context, const Box& stage);
  void add_boxes(std::vector<Box>& taken) const;
  /// A click on a row selects its node.
  void draw(const StageContext& context) const;

 private:
  struct Columns;

  void look(const StageContext& context);
  Box row(std::size_t i) const;
  Columns columns() const;
  void draw_copy(const StageContext& context, const Columns& columns, std::size_t i) const;

  ReplicaLogs logs_;
  std::uint64_t records_hash_ = 0;
  // These never shrink, so that nothing jumps while time passes or goes back.
  std::size_t rows_ = 0;
  float name_width_ = 0;
  float entry_width_ = 0;
  float snapshot_width_ = 0;  ///< 0 until a copy has a snapshot

  Box box_;  ///< empty: it is not shown
  float padding_ = 0;
  float pitch_ = 0;  ///< from one row to the next
};

}  // namespace netsplit
