#pragma once
#include "web/views/common/panel.h"

namespace netsplit {

/// Clears `open` when the sheet is closed.
void draw_export(const PanelContext& context, const ExportOffer& offer, bool& open);

}  // namespace netsplit
