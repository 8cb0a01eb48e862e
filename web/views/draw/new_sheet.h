#pragma once
#include "web/views/common/panel.h"

namespace netsplit {

/// A sheet that asks what a system of one's own is to begin with. Clears `open` when it is closed.
void draw_new(const PanelContext& context, bool& open);

}  // namespace netsplit
