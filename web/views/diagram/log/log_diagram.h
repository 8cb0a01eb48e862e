#pragma once
#include <memory>

#include "core/contracts/facts/log.h"
#include "web/views/diagram/node_marks.h"

namespace netsplit::diagram {

/// One row of cells for each copy of each log, with equal positions in a column. A cell is dashed until it is committed.
std::unique_ptr<Primitive> make_log(const Subject& subject);

/// A node's copy of a log at any moment of any run.
struct LogStill {
  NodeId node = kNobody;
  NodeLook look;
  facts::LogCopy copy;
};
/// Two rows, with a red frame wherever they differ.
void paint_log_stills(const Moment& moment, Canvas& canvas, const LogStill& upper, const LogStill& lower);

}  // namespace netsplit::diagram
