#pragma once
#include "core/timeline/description.h"
#include "web/views/common/panel.h"

namespace netsplit {

/// Draws a field of a node as a tree that unfolds, if it is a script's variable with members; otherwise returns false.
/// What is unfolded is remembered by name, so it stays so at other times and in other nodes.
bool draw_unfolding_variable(const PanelContext& context, NodeId id, const Described& item);

}  // namespace netsplit
