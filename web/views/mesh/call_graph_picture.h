#pragma once
#include "web/model/mesh/call_graph.h"
#include "web/views/diagram/canvas.h"

namespace netsplit::mesh_view {

/// On whole pixels from top to bottom, so that thin lines stay sharp while the view scrolls.
Box moved_by(const Box& box, Point by);

/// Leaves out what lies outside the canvas's room. REQUIRES: the graph is laid out.
void paint_call_graph(diagram::Canvas& canvas, const CallGraph& graph, Point origin);

}  // namespace netsplit::mesh_view
