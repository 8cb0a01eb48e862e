#pragma once
#include "web/views/common/panel.h"

namespace netsplit {

/// The product's name, the scenario, its verdict, and the actions for the whole run.
void draw_top_bar(const PanelContext& context, Rect rect);

}  // namespace netsplit
