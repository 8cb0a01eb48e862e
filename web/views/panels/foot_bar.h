#pragma once
#include "web/views/common/panel.h"

namespace netsplit {

/// The workbench's last row: a button for each pane, and the next step if the run has one.
void draw_foot_bar(const PanelContext& context, Rect rect, bool has_console);

}  // namespace netsplit
